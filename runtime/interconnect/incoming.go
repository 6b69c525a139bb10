package interconnect

import (
	"context"
	"maps"
	"net/http"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// handler serves one operation. The error of serve is sent as a refusal.
type handler struct {
	op    *operation.Operation
	serve func(*exchange) error
}

// register publishes the handler of an operation, which gets the validated opening record.
func register[Q operation.Record](h *Hub, op *operation.Operation, decoder operation.Decoder[Q], serve func(*exchange, Q) error) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	handlers := maps.Clone(*h.handlers.Load())
	if _, taken := handlers[op.Name]; taken {
		return &failure.OperationRegistered{Operation: op.Name}
	}
	handlers[op.Name] = handler{op, func(x *exchange) error {
		request, err := receive(x, decoder, terms{})
		if err != nil {
			return err
		}
		return serve(x, request)
	}}
	h.handlers.Store(&handlers)
	return nil
}

// answer runs one incoming exchange.
func (in *inbound) answer(w http.ResponseWriter, r *http.Request, from Peer, handler handler) {
	x := in.hub.newExchange(r.Context(), &in.hub.in, handler.op, from)
	defer x.close()
	defer r.Body.Close() // wakes the reader of a stream, for which close waits
	control := http.NewResponseController(w)
	x.in, x.out, x.flush, x.draining = r.Body, w, control.Flush, in.generation.replaced
	if x.op.Progress == 0 {
		x.flush = withTheEnd
	}
	// A write deadline in the past resets the stream. It must not be set after this function has returned.
	var reset sync.Once
	defer reset.Do(func() {})
	defer context.AfterFunc(x.ctx, func() {
		reset.Do(func() { _ = control.SetWriteDeadline(time.Unix(1, 0)) })
	})()

	if err := x.serve(handler); err != nil {
		x.hub.config.Logger.Debug("interconnect operation failed", "node", from.Node, "operation", x.op.Name, "error", err)
		frame, err := frameOf(kindRefusal, refusalOf(err, x.op.Name), operation.MaxNoticeBytes)
		if err == nil {
			_, err = x.Write(frame)
		}
		if err != nil {
			panic(http.ErrAbortHandler)
		}
	}
}

// withTheEnd is the flush of a single answer, which leaves together with the end of its stream.
func withTheEnd() error { return nil }

func (x *exchange) serve(handler handler) error {
	quota, in := x.op.Quota, &x.hub.in
	if !in.admitted[quota].try() {
		in.refused[quota].Add(1)
		return x.hub.full(operation.Quotas[quota].Name + " quota")
	}
	x.onClose(in.admitted[quota].give)
	return handler.serve(x)
}
