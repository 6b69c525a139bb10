package session

import (
	"context"
	"encoding/hex"
	"errors"

	"github.com/google/uuid"
	"google.golang.org/grpc/peer"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// authenticate reads the first frame and returns the session's peer. Nothing else of the session
// exists yet. The context ends with the stream; the deadline bounds the whole exchange.
func (s *Server) authenticate(ctx context.Context, first <-chan received) (Peer, error) {
	ctx, cancel := context.WithTimeout(ctx, s.config.AuthDeadline)
	defer cancel()
	defer context.AfterFunc(s.stopping, cancel)()
	var message received
	select {
	case message = <-first:
	case <-ctx.Done():
		return Peer{}, s.late(&failure.NotAuthenticated{})
	}
	credentials, err := s.credentials(message)
	if err != nil {
		return Peer{}, err
	}
	var address string
	if remote, ok := peer.FromContext(ctx); ok {
		address = remote.Addr.String()
	}
	identity, err := s.identify(ctx, credentials)
	if s.config.Attempted != nil {
		s.config.Attempted(Attempt{User: credentials.User, Address: address, Identity: identity, Err: err})
	}
	if err != nil {
		return Peer{}, err
	}
	id, err := uuid.NewV7()
	if err != nil {
		return Peer{}, err
	}
	return Peer{Session: id.String(), Identity: identity, Address: address, Client: credentials.Client, contract: credentials.Fingerprint}, nil
}

// identify returns who the credentials belong to.
func (s *Server) identify(ctx context.Context, credentials *wire.Authenticate) (Identity, error) {
	if s.config.Token != nil {
		if identity, valid := s.config.Token(credentials.Password); valid {
			return identity, nil
		}
	}
	if s.throttle.await(ctx, credentials.User) != nil {
		return Identity{}, s.late(&failure.AuthenticationThrottled{})
	}
	identity, err := s.handler.Authenticate(ctx, credentials.User, credentials.Password)
	if err != nil {
		if errors.Is(err, failure.ClassAuthentication) {
			s.config.Metrics.AuthenticationFailuresTotal.Inc()
			s.throttle.failed(credentials.User)
		}
		return Identity{}, err
	}
	s.throttle.succeeded(credentials.User)
	return identity, nil
}

// late returns the failure of an exchange that ran out of time, or ShuttingDown when the server
// ended it.
func (s *Server) late(err error) error {
	if s.stopping.Err() != nil {
		return &failure.ShuttingDown{}
	}
	return err
}

// credentials checks that the first frame is an Authenticate of this wire contract or of a release that it
// continues.
func (s *Server) credentials(message received) (*wire.Authenticate, error) {
	limits := s.limits
	limits.Bytes = min(limits.Bytes, authFrameBytes)
	if message.err != nil {
		return nil, &failure.NotAuthenticated{}
	}
	request, err := decodeRequest(message.frame, limits)
	if err != nil {
		return nil, err
	}
	credentials, ok := request.Action.(*wire.Authenticate)
	if !ok {
		return nil, &failure.NotAuthenticated{}
	}
	if _, known := wire.ReleaseOf(credentials.Fingerprint); !known {
		return nil, &failure.ContractMismatch{
			Peer: "the client", Found: short(credentials.Fingerprint), Expected: short(wire.Fingerprint[:]),
		}
	}
	return credentials, nil
}

// short returns the start of a fingerprint for people.
func short(fingerprint []byte) string {
	return hex.EncodeToString(fingerprint[:min(len(fingerprint), 8)])
}

// welcome encodes the answer to a successful authentication.
func (s *Server) welcome(p Peer) ([]byte, error) {
	c := s.config
	return wire.Encode(&wire.Frame{Body: &wire.Event{Request: 0, Report: &wire.Welcome{
		Session: p.Session, Server: c.Version, Node: c.Node, Fingerprint: p.contract,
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
