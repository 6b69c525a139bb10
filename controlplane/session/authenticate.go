package session

import (
	"context"
	"encoding/hex"
	"errors"
	"time"

	"github.com/google/uuid"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/clock"
	"nervix/runtime/net/connlimit"
)

// authenticate reads the first frame and returns the session's peer. Nothing else of the session
// exists yet. The deadline bounds the whole exchange.
func (s *Server) authenticate(from stream, over *caller) (Peer, error) {
	ctx, end := context.WithCancelCause(from.Context())
	defer end(nil)
	ctx, cancel := context.WithTimeout(ctx, s.config.AuthDeadline)
	defer cancel()
	defer context.AfterFunc(s.stopping, func() { end(&failure.ShuttingDown{}) })()
	place := s.logins.Seize(over.origin(), func() { end(&failure.LoginDisplaced{}) })
	defer place.Leave()
	credentials, err := s.credentials(ctx, from)
	if err != nil {
		return Peer{}, err
	}
	attempt, answerAt := s.identify(ctx, over, place, credentials)
	if s.config.Attempted != nil {
		s.config.Attempted(attempt)
	}
	if attempt.Err != nil {
		clock.Sleep(ctx, time.Until(answerAt))
		return Peer{}, attempt.Err
	}
	id, err := uuid.NewV7()
	return Peer{
		Session: id.String(), Identity: attempt.Identity, Address: attempt.Address, Client: credentials.Client, contract: credentials.Fingerprint,
		OneRun: over.oneRun, Indirect: over.indirect,
	}, err
}

// identify returns who the credentials belong to, and when a refusal may be sent.
func (s *Server) identify(ctx context.Context, over *caller, place *connlimit.Slot, credentials *wire.Authenticate) (Attempt, time.Time) {
	place.Busy()
	defer place.Idle()
	defer over.busy()()
	a := Attempt{User: credentials.User, Address: over.address.String(), Err: checkContract(credentials.Fingerprint)}
	if a.Err == nil && s.config.Token != nil {
		if identity, valid := s.config.Token(credentials.Password); valid {
			a.Identity = identity
			return a, time.Time{}
		}
	}
	// Another contract takes its turn too, so that the pace bounds the refusals that Attempted sees.
	answerAt, err := s.throttle.check(ctx, claimant{origin: over.origin(), user: a.User}, func() bool {
		if a.Err != nil {
			return false
		}
		a.Identity, a.Err = s.handler.Authenticate(ctx, a.User, credentials.Password)
		return !errors.Is(a.Err, failure.ClassAuthentication)
	})
	if errors.Is(a.Err, failure.ClassAuthentication) {
		s.config.Metrics.AuthenticationFailuresTotal.Inc()
	} else if err != nil || a.Err != nil && ctx.Err() != nil {
		a.Err = typedOr(context.Cause(ctx), &failure.AuthenticationThrottled{})
	}
	return a, answerAt
}

// typedOr returns err if it is a typed failure, or else the other one.
func typedOr(err, other error) error {
	if _, typed := failure.Of(err); typed {
		return err
	}
	return other
}

// credentials returns the first frame, which must be an Authenticate.
func (s *Server) credentials(ctx context.Context, from stream) (*wire.Authenticate, error) {
	var frame []byte
	read := make(chan error, 1)
	// A read ends only with its stream.
	s.goroutines.Go(func() {
		size, err := from.Expect(min(s.limits.Bytes, smallFrameBytes))
		if err == nil {
			frame, err = from.Receive(size)
		}
		read <- err
	})
	var err error
	select {
	case err = <-read:
	case <-ctx.Done():
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, typedOr(err, &failure.NotAuthenticated{})
	}
	request, err := decodeRequest(frame, s.limits)
	if err != nil {
		return nil, err
	}
	credentials, ok := request.Action.(*wire.Authenticate)
	if !ok {
		return nil, &failure.NotAuthenticated{}
	}
	return credentials, nil
}

// checkContract requires this wire contract, or that of a release that it continues.
func checkContract(fingerprint []byte) error {
	if _, known := wire.ReleaseOf(fingerprint); !known {
		return &failure.ContractMismatch{Peer: "the client", Found: short(fingerprint), Expected: short(wire.Fingerprint[:])}
	}
	return nil
}

// short returns the start of a fingerprint for people.
func short(fingerprint []byte) string {
	return hex.EncodeToString(fingerprint[:min(len(fingerprint), 8)])
}

// welcome encodes the answer to a successful authentication.
func (s *Server) welcome(p Peer, nodes []wire.ClusterNode) ([]byte, error) {
	c := s.config
	return wire.Encode(&wire.Frame{Body: &wire.Event{Request: 0, Report: &wire.Welcome{
		Session: p.Session, Server: c.Version, Node: c.Node, Fingerprint: p.contract, Nodes: nodes,
		Limits: &wire.SessionLimits{
			FrameBytes: uint64(c.FrameBytes), Commands: uint32(c.Commands), Inspections: uint32(c.Inspections),
			Subscriptions: uint32(c.Subscriptions), Window: uint32(c.Window),
		},
	}}}, p.limits(s.limits))
}

// limits returns the bounds of frames for the peer, which hold what its release declares.
func (p *Peer) limits(own wire.Limits) wire.Limits {
	own.Release, _ = wire.ReleaseOf(p.contract)
	return own
}
