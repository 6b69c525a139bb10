package localcluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/controlplane/client"
)

const (
	// glance is the time between two looks at a condition.
	glance = 50 * time.Millisecond
	// answerPatience bounds one question to one node.
	answerPatience = 10 * time.Second
)

// web keeps no connection, so that no request meets one of an earlier process.
var web = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

// Status is what one node answers to SHOW CLUSTER STATUS.
type Status struct {
	// Self answered. Leader is empty when it knows none.
	Self, Leader, State string
	Term, Applied       uint64
	// Voters and Learners are sorted names. A node that replaces its store can be in both.
	Voters, Learners []string
	// Endpoints are those of the membership; Peers are the lines of [interconnect] behind their names.
	Endpoints, Peers map[string]string
	// Sections are all lines, by their heading without brackets.
	Sections map[string][]string
}

var (
	memberLine = regexp.MustCompile(`^- (\S+) \[(voter|learner)\] (\S+)`)
	ownerLine  = regexp.MustCompile(`^- domain=(\S+) kind=(\S+) name=((\S+)(?: unit=\S+)?) owner=(\S+)`)
)

// ParseStatus reads the lines of that answer.
func ParseStatus(lines []string) Status {
	s := Status{Endpoints: map[string]string{}, Peers: map[string]string{}, Sections: map[string][]string{}}
	values, section := map[string]string{}, ""
	for _, line := range lines {
		if strings.HasPrefix(line, "[") {
			section = strings.Trim(line, "[]")
			continue
		}
		s.Sections[section] = append(s.Sections[section], line)
		key, value, isPair := strings.Cut(line, ": ")
		switch member := memberLine.FindStringSubmatch(line); {
		case member != nil && member[2] == "voter":
			s.Voters, s.Endpoints[member[1]] = append(s.Voters, member[1]), member[3]
		case member != nil:
			s.Learners, s.Endpoints[member[1]] = append(s.Learners, member[1]), member[3]
		case isPair && section == "interconnect":
			s.Peers[strings.TrimPrefix(key, "- ")] = value
		default:
			values[key] = value
		}
	}
	slices.Sort(s.Voters)
	slices.Sort(s.Learners)
	s.Self, s.Leader, s.State = values["raft.id"], strings.TrimSuffix(values["raft.current_leader"], "(none)"), values["raft.state"]
	s.Term, _ = strconv.ParseUint(values["raft.current_term"], 10, 64)
	s.Applied, _ = strconv.ParseUint(values["raft.last_applied"], 10, 64)
	return s
}

// Owners returns who owns the nodes of a domain, by kind and name as in "junction pass". Endpoints have no owner.
func (s Status) Owners(domain string) map[string]string {
	owners := map[string]string{}
	for _, line := range s.Sections["schedule"] {
		if found := ownerLine.FindStringSubmatch(line); found != nil && found[1] == domain && found[5] != "-" {
			// The bare name of a partitioned step stands for its last partition.
			owners[found[2]+" "+found[3]], owners[found[2]+" "+found[4]] = found[5], found[5]
		}
	}
	return owners
}

// Relays returns the sorted relays of a domain in the node's own copy of the state.
func (s Status) Relays(domain string) (names []string) {
	for _, line := range s.Sections["schedule"] {
		rest, found := strings.CutPrefix(line, "- domain="+domain+" kind=relay name=")
		if found {
			names = append(names, strings.Fields(rest)[0])
		}
	}
	slices.Sort(names)
	return names
}

// Status asks the node in a session of its own.
func (n *Node) Status(ctx context.Context) (Status, error) {
	ctx, cancel := context.WithTimeout(ctx, answerPatience)
	defer cancel()
	c, err := n.cluster.Dial(ctx, client.Config{Address: n.Session, Retry: client.Retry{Attempts: 1}})
	if err != nil {
		return Status{}, fmt.Errorf("%s: %w", n.Name, err)
	}
	defer c.Close(ctx)
	result, err := c.Execute(ctx, "SHOW CLUSTER STATUS;")
	if err == nil {
		err = result.Err()
	}
	if err != nil {
		return Status{}, fmt.Errorf("%s: %w", n.Name, err)
	}
	status := ParseStatus(result.Lines)
	if status.Self != n.Name {
		return Status{}, fmt.Errorf("%q answered for %s", status.Self, n.Name)
	}
	return status, nil
}

// Ready fails unless /readyz answers 200.
func (n *Node) Ready(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, answerPatience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+n.Observability+"/readyz", nil)
	if err != nil {
		return err
	}
	response, err := web.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("/readyz of %s answers %s", n.Name, response.Status)
	}
	return nil
}

// Until repeats a look until it has no objection. It gives up with the last one when the context ends,
// and at once when a process has ended by itself.
func (c *Cluster) Until(ctx context.Context, look func() error) error {
	var objection error
	for {
		err := look()
		if err == nil {
			return nil
		}
		if objection == nil || ctx.Err() == nil {
			objection = err
		}
		for _, n := range c.Nodes {
			if err := n.crashed(); err != nil {
				return err
			}
		}
		select {
		case <-ctx.Done():
			return errors.Join(ctx.Err(), objection)
		case <-time.After(glance):
		}
	}
}

// Settle waits until some nodes agree, by default all that run, and returns their leader. They agree when
// each is a ready voter, and all name the same voters, no learner and the same leader among them.
func (c *Cluster) Settle(ctx context.Context, nodes ...*Node) (leader *Node, _ error) {
	if len(nodes) == 0 {
		nodes = c.Running()
	}
	err := c.Until(ctx, func() (err error) {
		leader, err = agree(ctx, nodes)
		return err
	})
	return leader, err
}

func agree(ctx context.Context, nodes []*Node) (leader *Node, _ error) {
	for _, n := range nodes {
		if err := n.Ready(ctx); err != nil {
			return nil, err
		}
	}
	var first Status
	for i, n := range nodes {
		s, err := n.Status(ctx)
		if i == 0 {
			first = s
		}
		switch {
		case err != nil:
			return nil, err
		case !slices.Contains(slices.Concat(s.Voters, s.Learners), n.Name) || len(s.Learners) > 0 && len(s.Voters) != 5 || !slices.Contains([]string{"leader", "follower", "learner"}, s.State):
			return nil, fmt.Errorf("%s is a %s with the voters %v and the learners %v", n.Name, s.State, s.Voters, s.Learners)
		case s.Leader != first.Leader || s.Term != first.Term || !slices.Equal(s.Voters, first.Voters):
			return nil, fmt.Errorf("%s follows %q in term %d of %v, %s follows %q in term %d of %v",
				n.Name, s.Leader, s.Term, s.Voters, first.Self, first.Leader, first.Term, first.Voters)
		case s.State == "leader":
			leader = n
		}
	}
	if leader == nil {
		return nil, fmt.Errorf("none of them leads; they follow %q", first.Leader)
	}
	return leader, nil
}
