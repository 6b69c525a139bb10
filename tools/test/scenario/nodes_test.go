package scenario

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/tools/harness/launch"
)

// calm keeps a busy machine from causing an election or a failover. No script is about them.
var calm = []string{"--raft-tick", "400ms", "--node-unavailability-interval", "1m"}

// group is what a script calls a server: one process, or the nodes of a cluster.
// The variables of the script name the first node.
type group struct {
	nodes []*process
	// membership has the flags that make each node a member; nil for one process.
	membership [][]string
	posts      posts
}

// newGroup prepares a server of some nodes below a directory.
func (s *stage) newGroup(name, directory string, size int, flags, environment []string) (*group, error) {
	g := &group{}
	for _, other := range s.servers {
		// A store belongs to its cluster, so a server on the stores of another one has the same members.
		if size > 1 && slices.Contains(flags, other.nodes[0].store) {
			g.membership, size = other.membership, len(other.nodes)
		}
	}
	for i := range size {
		own := name
		if i > 0 {
			own = fmt.Sprint(name, "-", i+1)
		}
		p, err := newProcess(own, directory, s.forNode(i, flags), environment)
		if err != nil {
			return nil, err
		}
		g.nodes = append(g.nodes, p)
	}
	if size == 1 {
		return g, nil
	}
	return g, g.enrol(filepath.Join(directory, name+"-cluster"), s.replicas)
}

// forNode turns the stores in some flags into those of the node with an index.
func (s *stage) forNode(i int, flags []string) []string {
	flags = slices.Clone(flags)
	for _, g := range s.servers {
		if at := slices.Index(flags, g.nodes[0].store); at >= 0 && i < len(g.nodes) {
			flags[at] = g.nodes[i].store
		}
	}
	return flags
}

// enrol makes the nodes members of a cluster, which is new unless the group has one.
func (g *group) enrol(directory string, replicas int) (err error) {
	if g.membership == nil {
		if g.membership, err = initCluster(directory, len(g.nodes)); err != nil {
			return err
		}
	}
	for i, p := range g.nodes {
		p.flags = slices.Concat(g.membership[i], calm, []string{"--replica-count", strconv.Itoa(replicas)}, p.flags)
	}
	return nil
}

// initCluster makes the files of a cluster as a user would, and returns the flags of each member.
func initCluster(directory string, size int) (membership [][]string, _ error) {
	arguments := []string{"cluster", "init", directory}
	for i := range size {
		endpoint, err := launch.FreeAddress()
		if err != nil {
			return nil, err
		}
		arguments = append(arguments, "--node", fmt.Sprintf("node-%d=%s", i+1, endpoint))
	}
	if output, err := exec.Command(filepath.Join(binaries, "nervix-cli"), arguments...).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cluster init: %w: %s", err, output)
	}
	members, err := cluster.Nodes(directory)
	for _, m := range members {
		var flags []string
		for _, flag := range []string{"node-id", "cluster-id", "interconnect-listen", "seeds", "found-cluster"} {
			flags = append(flags, "--"+flag+"="+m.Settings.Get(flag))
		}
		for _, flag := range []string{"interconnect-certificate", "interconnect-key", "interconnect-ca"} {
			flags = append(flags, "--"+flag+"="+filepath.Join(m.Folder, m.Settings.Get(flag)))
		}
		membership = append(membership, flags)
	}
	return membership, err
}

// each does something to all nodes at the same time.
func (g *group) each(do func(*process) error) error {
	failures := make([]error, len(g.nodes))
	var doing sync.WaitGroup
	for i, p := range g.nodes {
		doing.Go(func() { failures[i] = do(p) })
	}
	doing.Wait()
	return errors.Join(failures...)
}

// start starts all nodes, and waits until each is ready and can own a part of a domain.
func (g *group) start() error {
	g.posts.open = false
	if err := g.each((*process).start); err != nil || g.membership == nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	return g.each(func(p *process) error {
		for {
			err := p.hasCompany(ctx, len(g.nodes))
			if err == nil || ctx.Err() != nil || !p.running() {
				return err
			}
			<-time.After(5 * glance)
		}
	})
}

// hasCompany fails until a node counts all nodes as available voters.
func (p *process) hasCompany(ctx context.Context, size int) error {
	page, err := p.metrics(ctx)
	voters, unavailable := total(page, "nervix_cluster_voters"), total(page, "nervix_cluster_unavailable_members")
	if err == nil && (int(voters) != size || unavailable > 0) {
		err = fmt.Errorf("server %s knows %v voters, and misses %v members", p.name, voters, unavailable)
	}
	return err
}

// written is what all runs of all nodes wrote.
func (g *group) written() string {
	var text strings.Builder
	for _, p := range g.nodes {
		text.WriteString(p.written())
	}
	return text.String()
}
