//go:build linux

package unauthenticated

import (
	"context"
	"crypto/rand"
	"io"
	"net"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"nervix/controlplane/client"
	"nervix/controlplane/session/frames"
)

// A stranger visits an address once, and returns when the server or the context ends the visit.
type stranger func(ctx context.Context, address string)

// gather starts so many strangers, of the kinds in turn, who come back until the result is called.
func gather(ctx context.Context, address string, count int, kinds ...stranger) (disperse func()) {
	ctx, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	for i := range count {
		all.Go(func() {
			// The strangers share the cores with the server, so each comes at most twice a second.
			every(ctx, 500*time.Millisecond, func() bool {
				kinds[i%len(kinds)](ctx, address)
				return true
			})
		})
	}
	return func() {
		cancel()
		all.Wait()
	}
}

// every repeats a step until it returns false or the context ends.
func every(ctx context.Context, interval time.Duration, step func() bool) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for step() && ctx.Err() == nil {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

func onConnection(act func(context.Context, net.Conn)) stranger {
	return func(ctx context.Context, address string) {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
		if err != nil {
			return
		}
		defer conn.Close()
		defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
		act(ctx, conn)
		_, _ = io.Copy(io.Discard, conn)
	}
}

func onStream(act func(grpc.ClientStream)) stranger {
	return func(ctx context.Context, address string) {
		conn, err := grpc.NewClient("passthrough:///"+address, grpc.WithNoProxy(), grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			return
		}
		defer conn.Close()
		if stream, err := conn.NewStream(ctx, &frames.StreamDesc, frames.Path, grpc.ForceCodecV2(frames.Codec())); err == nil {
			act(stream)
			_ = stream.RecvMsg(&frames.Frame{})
		}
	}
}

var (
	idle = onConnection(func(context.Context, net.Conn) {})
	slow = onConnection(func(ctx context.Context, conn net.Conn) {
		rest := "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
		every(ctx, 700*time.Millisecond, func() bool {
			_, err := io.WriteString(conn, rest[:1])
			rest = rest[1:]
			return err == nil && rest != ""
		})
	})
	silent     = onStream(func(grpc.ClientStream) {})
	large      = onStream(func(stream grpc.ClientStream) { _ = stream.SendMsg(largeFrame) })
	largeFrame = &frames.Frame{Bytes: make([]byte, 8<<20)}
)

// guessing returns a stranger who tries a new password each time.
func guessing(user string) stranger {
	return func(ctx context.Context, address string) {
		_, _ = client.Dial(ctx, client.Config{Address: address, User: user, Password: rand.Text()})
	}
}
