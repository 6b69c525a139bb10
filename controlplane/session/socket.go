package session

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	"nervix/runtime/clock"
)

// countedLimits is how many limits of a message beyond its limit are read, so that the refusal can tell its size.
const countedLimits = 3

// socket is a stream over a WebSocket. A message does not announce its size, so a large one counts as the largest until
// it has arrived.
type socket struct {
	conn *websocket.Conn
	link *link
	// The end of ctx closes the link, which ends every read and write.
	ctx     context.Context
	cancel  context.CancelFunc
	watcher sync.WaitGroup

	// head is what Expect has read of a message, and rest is nil if that is all.
	head []byte
	rest io.Reader

	opened time.Time
	// waiting is when the receiver began to wait for the client, counted from opened; busy while it does not wait.
	waiting atomic.Int64
}

const busy = -1

// acceptSocket upgrades a request whose origin was judged, or answers why it cannot. The socket must be closed.
func acceptSocket(w http.ResponseWriter, r *http.Request, over *link) (*socket, error) {
	conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{frames.Subprotocol}, InsecureSkipVerify: true})
	if err != nil {
		return nil, err
	}
	conn.SetReadLimit(-1) // Expect has the limit, and a typed failure for it.
	k := &socket{conn: conn, link: over, opened: time.Now()}
	k.ctx, k.cancel = context.WithCancel(over.server.severed)
	k.watcher.Go(func() {
		k.watch(over.server.config.KeepaliveInterval, over.server.config.KeepaliveTimeout)
		k.cancel()
	})
	context.AfterFunc(k.ctx, func() { _ = over.Close() })
	return k, nil
}

func (k *socket) Context() context.Context { return k.ctx }

func (k *socket) Send(head, tail []byte) error {
	return k.outcome(k.conn.Write(context.Background(), websocket.MessageBinary, append(slices.Clip(head), tail...)))
}

func (k *socket) Expect(limit int) (int, error) {
	k.waiting.Store(int64(time.Since(k.opened)))
	defer k.waiting.Store(busy)
	kind, message, err := k.conn.Reader(context.Background())
	if err != nil {
		return 0, k.outcome(err)
	}
	if kind != websocket.MessageBinary {
		return 0, &failure.MalformedFrame{Reason: "it is text"}
	}
	small := min(limit, smallFrameBytes)
	if k.head, err = io.ReadAll(io.LimitReader(message, int64(small)+1)); err != nil {
		return 0, k.outcome(err)
	}
	if k.rest = nil; len(k.head) <= small {
		return len(k.head), nil
	}
	k.rest = message
	return limit, nil
}

func (k *socket) Receive(most int) ([]byte, error) {
	head, rest := k.head, k.rest
	if k.head, k.rest = nil, nil; rest == nil {
		return head, nil
	}
	k.waiting.Store(int64(time.Since(k.opened)))
	defer k.waiting.Store(busy)
	message := io.MultiReader(bytes.NewReader(head), rest)
	frame, err := io.ReadAll(io.LimitReader(message, int64(most)+1))
	if err != nil {
		return nil, k.outcome(err)
	}
	if len(frame) > most {
		more, _ := io.CopyN(io.Discard, message, countedLimits*int64(most)) // it is refused however it ends
		return nil, &failure.FrameTooLarge{Size: uint64(len(frame)) + uint64(more), Limit: uint64(most)}
	}
	return frame, nil
}

// outcome ends the stream after an error of its connection.
func (k *socket) outcome(err error) error {
	if err != nil {
		k.cancel()
	}
	return err
}

// watch pings a client that is silent, and returns when it is gone. A receiver that does not read sees no pong, so the
// client is judged only while that waits.
func (k *socket) watch(interval, timeout time.Duration) {
	for pause := interval; clock.Sleep(k.ctx, pause); {
		since := k.waiting.Load()
		if pause = time.Duration(since) + interval - time.Since(k.opened); since != busy && pause > 0 {
			continue
		}
		pause = interval
		ctx, cancel := context.WithTimeout(k.ctx, timeout)
		err := k.conn.Ping(ctx)
		unanswered := err != nil && ctx.Err() != nil && since != busy && k.waiting.Load() == since
		cancel()
		// The library also gives up a ping that waits behind a large frame. The link bounds that write.
		if unanswered || err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return
		}
	}
}

// close ends the socket within a bounded time, and tells whether it was refused.
func (k *socket) close(refusal error) {
	// The client gets the last frames only if the connection lasts until it has answered.
	defer time.AfterFunc(k.link.server.config.Farewell, k.cancel).Stop()
	status := websocket.StatusNormalClosure
	if refusal != nil {
		status = websocket.StatusPolicyViolation
	}
	_ = k.conn.Close(status, "") // the client may be gone
	k.cancel()
	k.watcher.Wait()
}
