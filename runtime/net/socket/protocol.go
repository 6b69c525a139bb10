package socket

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/codec/document"
	"nervix/runtime/codec/jaq"
	"nervix/runtime/codec/protobuf"
	"nervix/runtime/store/content"
)

// longestValue bounds what a failure shows of the value of a FAIL program.
const longestValue = 512

// Protocol is a compiled signaling protocol. Any number of sockets may run it at once.
type Protocol struct {
	plan          *revision.Signaling
	sent, awaited jaq.Form
	binary        bool
}

// Compile prepares a protocol; nil gives nil. It fails like protobuf.Compile.
func Compile(plan *revision.Signaling, files content.Files) (p *Protocol, err error) {
	switch {
	case plan == nil:
		return nil, nil
	case plan.Document != nil:
		form := jaq.Documents(*plan.Document)
		return &Protocol{plan, form, form, *plan.Document == revision.DocumentFormatCbor}, nil
	case plan.Sent == nil:
		return &Protocol{plan, plainText{}, plainText{}, false}, nil
	}
	p = &Protocol{plan: plan, binary: true}
	if p.sent, err = protobuf.Form(plan.Sent, files); err != nil {
		return nil, err
	}
	if p.awaited, err = protobuf.Form(plan.Awaited, files); err != nil {
		return nil, err
	}
	return p, nil
}

// plainText is FORMAT RAW: a frame is one string.
type plainText struct{}

func (plainText) Name() string     { return "RAW" }
func (plainText) Weigh([]byte) int { return 0 }

func (plainText) Read(payload []byte) (any, error) {
	if !utf8.Valid(payload) {
		return nil, &failure.MalformedPayload{Format: "RAW", Reason: "it is not UTF-8"}
	}
	return string(payload), nil
}

func (plainText) Append(to []byte, value any) ([]byte, error) {
	text, is := value.(string)
	if !is {
		return nil, &failure.TransformationFailed{Reason: "gave no string"}
	}
	return append(to, text...), nil
}

// handshake is one run of a protocol.
type handshake struct {
	*Protocol
	socket  *Socket
	take    func([]byte) error
	work    budget.Work
	scripts map[string]jaq.Script
	state   map[string]any
	accepts bool

	timer *time.Timer
	due   time.Time
	mu    sync.Mutex // of open, which the timer reads
	open  []string   // the matchers of the step that have had no frame
}

// run takes a socket through the steps. take gets the frames that are data meanwhile.
func (p *Protocol) run(ctx context.Context, socket *Socket, take func([]byte) error) error {
	timeout := time.Duration(p.plan.Timeout)
	h := &handshake{
		Protocol: p, socket: socket, take: take, work: budget.Work{Done: ctx.Done()}, due: time.Now().Add(timeout),
		scripts: map[string]jaq.Script{}, state: map[string]any{}, accepts: p.plan.AcceptData,
	}
	h.open = p.plan.Steps[0].Matchers
	h.timer = time.AfterFunc(timeout, h.expire)
	defer h.timer.Stop()
	for i := range p.plan.Steps {
		step := &p.plan.Steps[i]
		if err := h.send(step.Send); err != nil {
			return err
		}
		if err := h.wait(step); err != nil {
			return err
		}
		h.accepts = h.accepts || step.AcceptData
	}
	return nil
}

func (h *handshake) expire() {
	reason := "it did not end within " + time.Duration(h.plan.Timeout).String()
	h.mu.Lock()
	if len(h.open) > 0 {
		reason += "; no frame matched '" + strings.Join(h.open, "', '") + "'"
	}
	h.mu.Unlock()
	h.socket.End(Refused, h.failed(reason, nil))
}

func (h *handshake) failed(reason string, cause error) error {
	return (&failure.SignalingFailed{Protocol: h.plan.Name, Reason: reason}).WithCause(cause)
}

func (h *handshake) script(text string) jaq.Script {
	if _, known := h.scripts[text]; !known {
		h.scripts[text] = jaq.NewScript(text)
	}
	return h.scripts[text]
}

func (h *handshake) send(programs []string) error {
	for _, program := range programs {
		var frame []byte
		value, err := h.script(program).Only(&h.work, nil, h.state)
		if err == nil {
			frame, err = h.sent.Append(nil, value)
		}
		if err != nil {
			return h.failed("SEND made no frame", err)
		}
		if err := h.socket.Send(frame, h.binary); err != nil {
			return err
		}
	}
	return nil
}

// wait reads until every matcher of a step has had a frame.
func (h *handshake) wait(step *revision.SignalingStep) error {
	for h.await(step.Matchers); len(h.open) > 0; {
		frame, binary, err := h.socket.read()
		if err != nil {
			return err
		}
		matched := false
		if value, readable := h.value(frame, binary); readable {
			if matched, err = h.match(step, value); err != nil {
				return err
			}
		}
		if !matched && h.accepts {
			if err := h.pass(frame); err != nil {
				return err
			}
		}
	}
	return nil
}

func (h *handshake) await(matchers []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.open = matchers
}

// value returns what programs see of a frame. A frame of another format may still be data.
func (h *handshake) value(frame []byte, binary bool) (value any, readable bool) {
	if h.binary && !binary || h.awaited.Weigh(frame) > document.MaximumWeight(len(frame)) {
		return nil, false
	}
	value, err := h.awaited.Read(frame)
	return value, err == nil
}

// match shows a frame to the guards and then to the open matchers, and reports whether one of those took it.
func (h *handshake) match(step *revision.SignalingStep, frame any) (bool, error) {
	for _, guard := range slices.Concat(step.Fail, h.plan.Fail) {
		if value, holds := h.script(guard).Holds(&h.work, frame, h.state); holds {
			return false, h.failed("FAIL gave "+shown(value), nil)
		}
	}
	open := slices.DeleteFunc(slices.Clone(h.open), func(matcher string) bool {
		_, holds := h.script(matcher).Holds(&h.work, frame, h.state)
		return holds
	})
	if len(open) == len(h.open) {
		return false, nil
	}
	if h.await(open); step.Capture == nil {
		return true, nil
	}
	value, err := h.script(*step.Capture).Only(&h.work, frame, h.state)
	captured, is := value.(map[string]any)
	if !is {
		return false, h.failed("CAPTURE gave no object", err)
	}
	h.state = maps.Clone(h.state) // captured may hold the old state
	maps.Copy(h.state, captured)
	return true, nil
}

// pass hands data on. The time for which the graph holds it up is not that of the other side.
func (h *handshake) pass(frame []byte) error {
	if !h.timer.Stop() {
		return h.take(frame)
	}
	left := time.Until(h.due)
	defer func() {
		h.due = time.Now().Add(left)
		h.timer.Reset(left)
	}()
	return h.take(frame)
}

// shown returns the start of a value as JSON, so that it cannot break a line of the log.
func shown(value any) string {
	text, err := document.Append(nil, revision.DocumentFormatJson, value)
	if err != nil {
		return "a value that is no JSON"
	}
	return strings.ToValidUTF8(string(text[:min(len(text), longestValue)]), "")
}
