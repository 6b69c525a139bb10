package localcluster

import (
	"errors"
	"fmt"
	"net"
	"os/exec"
	"slices"
	"strings"
)

// Gateway is the address at which nodes in namespaces reach servers of this process.
const Gateway = "10.77.0.254"

// host is the network namespace of a node.
type host struct {
	address string
	// holder keeps the namespace while the node does not run, and ends with this process.
	holder *exec.Cmd
}

// makeBridge refuses to touch a network that has more than loopback, which would be that of the machine.
func makeBridge() error {
	links, err := net.Interfaces()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(links, func(link net.Interface) bool { return link.Flags&net.FlagUp != 0 && link.Flags&net.FlagLoopback == 0 }) {
		return errors.New("nodes in namespaces need an empty network: run this under `unshare --net --map-root-user`")
	}
	return ip(exec.Command, "link set lo up", "link add nodes type bridge", "address add "+Gateway+"/24 dev nodes", "link set nodes up")
}

func newHost(number int) (*host, error) {
	h := &host{address: fmt.Sprint("10.77.0.", number), holder: exec.Command("unshare", "--net", "sh", "-c", "echo; exec cat")}
	_, noInput := h.holder.StdinPipe()
	entered, noOutput := h.holder.StdoutPipe()
	if err := errors.Join(noInput, noOutput, h.holder.Start()); err != nil {
		return nil, err
	}
	if _, err := entered.Read([]byte{0}); err != nil {
		return h, fmt.Errorf("%s: %w", h.holder, err)
	}
	port := fmt.Sprint("node", number)
	return h, errors.Join(
		ip(exec.Command, fmt.Sprintf("link add %s type veth peer name eth0 netns %d", port, h.holder.Process.Pid), "link set "+port+" master nodes up"),
		ip(h.command, "link set lo up", "address add "+h.address+"/24 dev eth0", "link set eth0 up"))
}

// command runs a program on the host, under the process id of the command. Without a host it runs here.
func (h *host) command(program string, arguments ...string) *exec.Cmd {
	if h == nil {
		return exec.Command(program, arguments...)
	}
	return exec.Command("nsenter", append([]string{fmt.Sprintf("--net=/proc/%d/ns/net", h.holder.Process.Pid), program}, arguments...)...)
}

func (h *host) close() {
	if h != nil {
		// It has no other way to end, so neither error tells anything.
		_, _ = h.holder.Process.Kill(), h.holder.Wait()
	}
}

func ip(command func(string, ...string) *exec.Cmd, lines ...string) error {
	run := command("ip", "-batch", "-")
	run.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	if output, err := run.CombinedOutput(); err != nil {
		return fmt.Errorf("ip %q: %w\n%s", lines, err, output)
	}
	return nil
}

// Cut lets all packets between this node and the others vanish. It still reaches this process. It needs Config.Namespaces.
func (n *Node) Cut() error {
	return n.neighbours("neighbour replace %s dev eth0 lladdr 02:00:00:00:00:00 nud permanent")
}

// Connect ends a Cut.
func (n *Node) Connect() error { return n.neighbours("neighbour delete %s dev eth0") }

// neighbours changes the hardware addresses by which this node and the others know each other. A route that refuses
// would tell the sender at once, as no broken cable does.
func (n *Node) neighbours(change string) (err error) {
	if n.host == nil {
		return errors.New("only nodes in namespaces can be cut off")
	}
	for _, other := range n.cluster.Nodes {
		if other != n {
			err = errors.Join(err, ip(n.host.command, fmt.Sprintf(change, other.host.address)), ip(other.host.command, fmt.Sprintf(change, n.host.address)))
		}
	}
	return err
}
