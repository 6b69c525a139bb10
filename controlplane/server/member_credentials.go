package server

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

// The certificates of a cluster often end on one day, and then the whole cluster stops.
const (
	expiryNotice   = 30 * 24 * time.Hour
	expiryReminder = time.Hour
)

// readCredentials returns those of the node. A failure names the setting to look at.
func readCredentials(read func() (interconnect.Bundle, error), identity interconnect.Identity) (credentials *interconnect.Credentials, _ error) {
	bundle, err := read()
	if err == nil {
		credentials, err = interconnect.NewCredentials(identity, bundle, nil)
	}
	fault, is := errors.AsType[*failure.InvalidNodeCredentials](err)
	if !is {
		return credentials, err
	}
	flags := map[string]string{
		interconnect.PartCA: "interconnect-ca", interconnect.PartCertificate: "interconnect-certificate", interconnect.PartKey: "interconnect-key",
	}
	reason := "the file cannot be used"
	if fault.Fault == interconnect.FaultIdentity || fault.Fault == interconnect.FaultEndpoint {
		reason = fmt.Sprintf("it must name %s and the host of %s", identity.URI(), identity.Endpoint)
	}
	if block, _ := pem.Decode(bundle.Certificate); block != nil && fault.Fault == interconnect.FaultIdentity {
		if leaf, err := x509.ParseCertificate(block.Bytes); err == nil && len(leaf.URIs) == 1 {
			reason += fmt.Sprintf("; it names %s, which --cluster-id and --node-id must match", leaf.URIs[0])
		}
	}
	return nil, invalid(flags[fault.Part], reason).WithCause(err)
}

// expiring returns the end of the node's certificate when it is near or past, and otherwise zero.
func (m *member) expiring() time.Time {
	if end := m.hub.Expires(); time.Until(end) < expiryNotice {
		return end
	}
	return time.Time{}
}

// watchExpiry warns of the end of the certificate, until the context ends.
func (m *member) watchExpiry(ctx context.Context) {
	for ctx.Err() == nil {
		if end := m.expiring(); !end.IsZero() {
			m.log.Warn("the certificate of this node must be renewed, as with nervix-cli cluster certify; without it the node reaches no other", "ends", end)
		}
		clock.Sleep(ctx, expiryReminder)
	}
}
