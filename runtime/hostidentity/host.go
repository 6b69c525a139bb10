package hostidentity

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// patience bounds one login. It is below the usual timeout of a request, so that the failure of the login is told.
	patience = 10 * time.Second
	// longestUse lets files that the operator replaces count, also where their keys never expire.
	longestUse = 30 * time.Minute
)

// Host is safe for concurrent use.
type Host struct {
	domains, origins []string

	logins singleflight.Group
	mu     sync.Mutex
	passes map[login]pass
}

// login is all that decides which credentials are fetched.
type login struct {
	cloud *cloud
	// name is Amazon's role or Azure's client id. The others belong to a role.
	name, session, externalID string
}

// pass has keys or a token.
type pass struct {
	keys           connector.AmazonKeys
	token          string
	renew, expires time.Time
}

// New reads nothing but its lists, whose elements may have commas between several values.
func New(domains, origins []string) *Host {
	split := func(list []string) []string {
		return strings.Fields(strings.ReplaceAll(strings.Join(list, ","), ",", " "))
	}
	return &Host{domains: split(domains), origins: split(origins), passes: map[login]pass{}}
}

// For returns the identity as a domain may use it.
func (h *Host) For(domain string) connector.HostIdentity { return loan{h, domain} }

type loan struct {
	host   *Host
	domain string
}

func (l loan) Amazon(ctx context.Context, role, externalID string) (connector.AmazonKeys, error) {
	wanted := login{cloud: amazon}
	if role != "" {
		wanted = login{amazon, role, fmt.Sprintf("nervix-%.57s", l.domain), externalID}
	}
	p, err := l.obtain(ctx, wanted, nil)
	return p.keys, err
}

func (l loan) Google(ctx context.Context, to *url.URL) (string, error) {
	p, err := l.obtain(ctx, login{cloud: google}, to)
	return p.token, err
}

func (l loan) Azure(ctx context.Context, to *url.URL, clientID string) (string, error) {
	p, err := l.obtain(ctx, login{cloud: azure, name: clientID}, to)
	return p.token, err
}

func (l loan) obtain(ctx context.Context, wanted login, to *url.URL) (pass, error) {
	h := l.host
	if !slices.Contains(h.domains, l.domain) {
		return pass{}, &failure.HostIdentityDenied{Domain: l.domain}
	}
	if wanted.cloud != amazon {
		origin := to.Scheme + "://" + to.Host
		named := func(given string) bool { return strings.EqualFold(strings.TrimRight(given, "/"), origin) }
		if !wanted.cloud.owns(to) && !slices.ContainsFunc(h.origins, named) {
			return pass{}, &failure.HostTokenWithheld{Origin: origin, Cloud: wanted.cloud.name}
		}
	}
	h.mu.Lock()
	known := h.passes[wanted]
	h.mu.Unlock()
	if time.Now().Before(known.renew) {
		return known, nil
	}
	// Other steps may wait for the same login, so it does not end with this one's context.
	key := fmt.Sprintf("%q", []string{wanted.cloud.name, wanted.name, wanted.session, wanted.externalID})
	select {
	case result := <-h.logins.DoChan(key, func() (any, error) { return h.renew(wanted, known) }):
		return result.Val.(pass), result.Err
	case <-ctx.Done():
		return pass{}, unavailable(wanted.cloud, ctx.Err())
	}
}

// renew logs in again after half of the time that a pass has left. The former one serves while that fails.
func (h *Host) renew(wanted login, former pass) (pass, error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	p, err := wanted.cloud.fetch(ctx, wanted)
	now := time.Now()
	switch {
	case err != nil && former.expires.Sub(now) < patience:
		return pass{}, unavailable(wanted.cloud, err)
	case err != nil:
		p = former
	case p.expires.IsZero():
		p.expires = now.Add(longestUse)
	}
	p.renew = now.Add(min(p.expires.Sub(now)/2, longestUse))
	h.mu.Lock()
	defer h.mu.Unlock()
	maps.DeleteFunc(h.passes, func(_ login, old pass) bool { return old.expires.Before(now) })
	h.passes[wanted] = p
	return p, nil
}
