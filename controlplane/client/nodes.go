package client

import (
	"context"
	"slices"
	"time"

	wire "nervix/generated/session"
	"nervix/generated/setting"
)

// addresses returns the nodes in the order in which they are tried: the preferred one, those of the Config, those
// that servers have named, then the avoided ones. The caller holds the mutex.
func (c *Client) addresses() (addresses []string) {
	known := slices.DeleteFunc(slices.Concat(setting.Addresses(c.config.Address), c.nodes), func(address string) bool {
		return slices.Contains(c.avoided, address)
	})
	for _, address := range slices.Concat([]string{c.address}, known, c.avoided) {
		if address != "" && !slices.Contains(addresses, address) {
			addresses = append(addresses, address)
		}
	}
	return addresses
}

// connectAny connects to the first node that answers. It returns the failure of the first.
func (c *Client) connectAny(ctx context.Context, config *Config, release int, preferred, former string) (_ *connection, first error) {
	c.mu.Lock()
	addresses := c.addresses()
	c.mu.Unlock()
	if preferred != "" {
		addresses = slices.Concat([]string{preferred}, slices.DeleteFunc(addresses, func(known string) bool { return known == preferred }))
	}
	if len(addresses) == 0 {
		addresses = []string{c.config.Address}
	}
	for i, address := range addresses {
		greeting := c.config.ConnectTimeout
		if i+1 < len(addresses) {
			greeting /= 4 // A machine that is gone refuses nothing.
		}
		fresh, err := connect(ctx, config, release, address, former, greeting)
		if err == nil {
			return fresh, nil
		}
		if !passing(err) || ctx.Err() != nil {
			return nil, err
		}
		if first == nil {
			first = err
		}
	}
	return nil, first
}

// use makes a connection the present one.
func (c *Client) use(fresh *connection) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.connection, c.address = fresh, fresh.address
	c.learn(fresh.nodes...)
}

// mostNodes bounds the addresses that a client remembers.
const mostNodes = 64

// learn puts addresses in front of the known ones. Those stay, because a node that has just started names only
// itself. The caller holds the mutex.
func (c *Client) learn(addresses ...string) {
	former := slices.DeleteFunc(c.nodes, func(known string) bool { return slices.Contains(addresses, known) })
	c.nodes = slices.Concat(addresses, former)
	c.nodes = c.nodes[:min(len(c.nodes), mostNodes)]
}

// tries counts the attempts of one request.
type tries struct {
	client *Client
	made   int
	since  time.Time // the end of the first

	// leaderless is the connection that has named no leader since leaderlessSince.
	leaderless      *connection
	leaderlessSince time.Time
}

// follow is Client.follow. It also leaves a node that knows of no leader for longer than an election takes,
// because that node may be cut off from the others.
func (t *tries) follow(from *connection, result *Result) {
	t.client.follow(from, result)
	switch {
	case result.Disposition != wire.DispositionRedirect || result.Redirect != nil && result.Redirect.Endpoint != "":
		t.leaderless = nil
	case t.leaderless != from:
		t.leaderless, t.leaderlessSince = from, time.Now()
	case time.Since(t.leaderlessSince) >= leaderlessPatience && t.client.passOver(from.address):
		from.shut()
	}
}

// passOver makes the next connection try all other nodes before one, and reports whether there is another.
func (c *Client) passOver(address string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	others := slices.DeleteFunc(c.addresses(), func(known string) bool { return known == address })
	if len(others) == 0 {
		return false
	}
	c.avoided = append(slices.DeleteFunc(c.avoided, func(known string) bool { return known == address || !slices.Contains(others, known) }), address)
	c.address = ""
	return true
}

// retry returns the bounds for the server, or for the cluster that it belongs to, and how long to go on beyond them.
func (c *Client) retry() (Retry, time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := c.config.Retry
	if !c.patient || len(c.nodes) == 0 {
		return r, 0
	}
	r.Longest = min(r.Longest, electionPause)
	return r, electionPatience
}

// last counts an attempt, and reports whether no other may follow.
func (t *tries) last() bool {
	if t.made++; t.made == 1 {
		t.since = time.Now()
	}
	r, patience := t.client.retry()
	return t.made >= r.Attempts && time.Since(t.since) >= patience || t.client.life.Err() != nil
}

func (t *tries) pause(ctx context.Context) error {
	r, _ := t.client.retry()
	return r.pause(ctx, t.made-1)
}
