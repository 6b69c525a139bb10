package app

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/cmd/nervix-cli/output"
	"nervix/generated/failure"
)

const aboutInit = `Init writes an authority and a folder for each node: its key, its certificate and its
settings in server.env. Without --node these are three nodes on this machine, and node-1
has the ports of a single server. The first node founds the cluster.

Nodes on real hosts listen on every interface. Their sessions have TLS and a generated
password of the superuser. Copy the folder of each node to its host, and keep ca.key to
yourself. Init never overwrites a cluster.`

const aboutRun = `Run starts a server for each folder of DIR, or for the named ones, with the settings of
its server.env. It takes nervix-server from beside this program, or else from PATH. The
end of one server leaves the others running. Ctrl-C stops all cleanly, a second one kills
them.

Exit codes: 0 the servers stopped cleanly, 1 one did not or none is left, 2 a file, the
server program or the command line is not usable.`

const aboutCertify = `Certify makes the folder of a further node, which joins the cluster when it starts. On
real hosts it needs --endpoint.

A node that exists gets a new key and certificate, which its running server takes by
itself. Its server.env and its store stay as they are. With --endpoint the certificate is
also valid for that host, so that the node can move there.`

// defaultDays is the life of a node's certificate.
const defaultDays = 730

func (a *application) clusterCommand() *cobra.Command {
	command := &cobra.Command{
		Use: "cluster", Short: "Make the files of a cluster, and run it", Args: cobra.NoArgs,
		Example: "  nervix-cli cluster init demo\n  nervix-cli cluster run demo",
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	command.AddCommand(a.initCommand(), a.runCommand(), a.certifyCommand())
	return command
}

// operands refuses too few, too many or empty arguments with the form of the command. A negative most is no bound.
func operands(least, most int) cobra.PositionalArgs {
	return func(c *cobra.Command, given []string) error {
		if len(given) < least || most >= 0 && len(given) > most || given[0] == "" {
			return &failure.UsageError{Reason: "the command is " + c.Parent().CommandPath() + " " + c.Use}
		}
		return nil
	}
}

func (a *application) initCommand() *cobra.Command {
	var plan cluster.Plan
	var nodes []string
	command := &cobra.Command{
		Use: "init DIR", Short: "Write the files of a new cluster", Long: aboutInit, Args: operands(1, 1),
		Example: "  nervix-cli cluster init demo\n  nervix-cli cluster init prod --node a=10.0.0.1:47393 --node b=10.0.0.2:47393 --node c=10.0.0.3:47393",
		RunE: func(_ *cobra.Command, given []string) error {
			for _, node := range nodes {
				name, endpoint, found := strings.Cut(node, "=")
				if !found {
					return &failure.UsageError{Reason: fmt.Sprintf("--node %q is not name=host:port", node)}
				}
				plan.Members = append(plan.Members, cluster.Member{Name: strings.TrimSpace(name), Endpoint: strings.TrimSpace(endpoint)})
			}
			return a.initCluster(given[0], plan)
		},
	}
	flags := command.Flags()
	flags.StringSliceVar(&nodes, "node", nil, "A node as name=host:port, where other nodes dial it; may be repeated.")
	flags.StringVar(&plan.Cluster, "cluster-id", cluster.Settings{}.Get("cluster-id"), "Name of the cluster, which its certificates carry.")
	flags.IntVar(&plan.Days, "days", defaultDays, "Days for which the certificates of the nodes are valid.")
	return command
}

func (a *application) initCluster(directory string, plan cluster.Plan) error {
	nodes, err := cluster.Init(directory, plan)
	if err != nil {
		return err
	}
	if err := a.showNodes(nodes...); err != nil {
		return err
	}
	if len(nodes) < 3 {
		a.printer.Remark("A cluster of fewer than three nodes stops when one of them does.")
	}
	first := nodes[0]
	connect := "nervix-cli --address " + first.Sessions()
	if !first.Protected() {
		a.printer.Remark("Next: nervix-cli cluster run " + word(directory) + "\nThen, in another terminal: " + connect)
		return nil
	}
	a.printer.Remark(fmt.Sprintf("Next: copy each node's folder to its host, but not ca.key, and start it there:\n  %s\nThen: %s --tls-ca-file %s --password-file %s",
		startByHand(first.Node), connect, word(filepath.Join(directory, cluster.AuthorityFile)), word(first.PasswordPath())))
	return nil
}

func (a *application) certifyCommand() *cobra.Command {
	var endpoint string
	var days int
	command := &cobra.Command{
		Use: "certify DIR NODE", Short: "Add a node, or renew the certificate of one", Long: aboutCertify, Args: operands(2, 2),
		Example: "  nervix-cli cluster certify demo node-4\n  nervix-cli cluster certify prod d --endpoint 10.0.0.4:47393",
		RunE: func(_ *cobra.Command, given []string) error {
			return a.certify(given[0], cluster.Member{Name: given[1], Endpoint: endpoint}, days)
		},
	}
	command.Flags().StringVar(&endpoint, "endpoint", "", "The host:port where other nodes dial this one.")
	command.Flags().IntVar(&days, "days", defaultDays, "Days for which the certificate is valid.")
	return command
}

func (a *application) certify(directory string, m cluster.Member, days int) error {
	n, err := cluster.Certify(directory, m, days)
	if err != nil {
		return err
	}
	if err := a.showNodes(n); err != nil {
		return err
	}
	switch {
	case n.Renewed:
		a.printer.Remark(fmt.Sprintf("Renewed %s and %s in %s. A server that runs there takes them by itself; for another host, copy both.",
			cluster.CertificateFile, cluster.KeyFile, n.Folder))
	case n.Protected():
		a.printer.Remark("Next: copy " + n.Folder + " to its host and start it there:\n  " + startByHand(n.Node))
	default:
		a.printer.Remark("Next: nervix-cli cluster run " + word(directory) + " " + n.Name)
	}
	if n.Renewed && m.Endpoint != "" && m.Endpoint != n.Endpoint() {
		a.printer.Remark(fmt.Sprintf("To move the node, set %s=%s in its %s, make %s fit, and start it anew.",
			cluster.Variable("interconnect-endpoint"), m.Endpoint, cluster.SettingsFile, cluster.Variable("interconnect-listen")))
	}
	return nil
}

func (a *application) showNodes(nodes ...cluster.Certified) error {
	var shown []output.Node
	for _, n := range nodes {
		shown = append(shown, output.Node{
			Name: n.Name, Folder: n.Folder, Endpoint: n.Endpoint(), Sessions: n.Sessions(), HTTP: n.HTTP(), Expires: n.Expires, Renewed: n.Renewed,
		})
	}
	return a.printer.Nodes(shown)
}

func startByHand(n cluster.Node) string {
	return "cd " + n.Name + " && set -a && . ./" + cluster.SettingsFile + " && nervix-server"
}

var plainWord = regexp.MustCompile(`^[\w./-]+$`)

// word quotes a path for a command that people copy into a shell.
func word(path string) string {
	if plainWord.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}

func (a *application) runCommand() *cobra.Command {
	return &cobra.Command{
		Use: "run DIR [NODE...]", Short: "Run the servers of a cluster in the foreground", Long: aboutRun, Args: operands(1, -1),
		Example: "  nervix-cli cluster run demo\n  nervix-cli cluster run demo node-2",
		RunE:    func(c *cobra.Command, given []string) error { return a.runCluster(c.Context(), given[0], given[1:]) },
	}
}

func (a *application) runCluster(ctx context.Context, directory string, names []string) error {
	nodes, err := cluster.Nodes(directory, names...)
	if err != nil {
		return err
	}
	server, err := cluster.FindServer(a.Executable)
	if err != nil {
		return err
	}
	shown := &processes{printer: a.printer, directory: directory}
	for _, n := range nodes {
		shown.width = max(shown.width, len(n.Name))
	}
	stop, release := a.Interruptible(ctx)
	defer release()
	// The servers are asked to stop only once a second interruption can be heard.
	asked, ask := context.WithCancel(context.WithoutCancel(ctx))
	defer ask()
	kill, killNow := context.WithCancel(context.WithoutCancel(ctx))
	defer killNow()
	ended := make(chan error, 1)
	go func() { ended <- cluster.Group{Server: server, Nodes: nodes, Observer: shown}.Run(asked, kill) }()
	select {
	case err := <-ended:
		return err
	case <-stop.Done():
	}
	again, releaseAgain := a.Interruptible(context.WithoutCancel(ctx))
	defer releaseAgain()
	defer context.AfterFunc(again, killNow)()
	a.printer.Remark("stopping the servers; a second Ctrl-C kills them")
	ask()
	return <-ended
}

// processes shows the servers of cluster run.
type processes struct {
	printer   *output.Printer
	directory string
	width     int
}

func (p *processes) Started(n cluster.Node, pid int) {
	p.printer.Process(output.Process{Type: "started", Node: n.Name, PID: pid, Text: fmt.Sprintf("started with pid %d", pid)}, p.width)
}

func (p *processes) Wrote(n cluster.Node, line string) {
	p.printer.Process(output.Process{Type: "log", Node: n.Name, Text: line}, p.width)
}

func (p *processes) Ended(n cluster.Node, pid, code int, asked bool) {
	text := fmt.Sprintf("ended with exit code %d", code)
	if !asked {
		text += "; start it again with: nervix-cli cluster run " + word(p.directory) + " " + word(n.Name)
	}
	p.printer.Process(output.Process{Type: "ended", Node: n.Name, PID: pid, ExitCode: &code, Text: text}, p.width)
}
