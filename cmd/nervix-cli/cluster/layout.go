package cluster

import (
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"
)

// foundingTime is how long after Init the founder needs no other node. Later its folder is more likely copied to a new disk.
const foundingTime = 24 * time.Hour

// listeners are those of a node beside the interconnect. The step leads to the port of the machine's next node.
var listeners = []struct {
	flag string
	step int
	// public ones listen on every interface of a real host. Metrics ask for no credentials, so theirs does not.
	public bool
}{{"grpc-listen", portStep, true}, {"http-listen", 1, true}, {"https-listen", 1, true}, {"observability-listen", portStep, false}}

type place struct {
	machine string
	port    int
}

// layout gives the nodes of one machine distinct ports.
type layout map[place]bool

// note marks the ports of a node that exists.
func (l layout) note(n Node) {
	machine := machineOf(n.Endpoint())
	l[place{machine, portOf(n.Endpoint())}] = true
	for _, listener := range listeners {
		l[place{machine, portOf(n.Settings.Get(listener.flag))}] = true
	}
}

// claim takes an endpoint that the user chose.
func (l layout) claim(endpoint string) error {
	if err := checkEndpoint(endpoint); err != nil {
		return err
	}
	wanted := place{machineOf(endpoint), portOf(endpoint)}
	if l[wanted] {
		return usage("another node uses %s; give each node a host or a port of its own", endpoint)
	}
	for taken := range l {
		if (taken.machine == loopback) != isLocal(endpoint) {
			return usage("%s does not fit the other nodes: either all have loopback hosts or none, since no other machine reaches one", endpoint)
		}
	}
	l[wanted] = true
	return nil
}

// next takes the first free port of a series.
func (l layout) next(machine string, port, step int) string {
	for l[place{machine, port}] {
		port += step
	}
	l[place{machine, port}] = true
	return strconv.Itoa(port)
}

func (l layout) localEndpoint() string {
	return net.JoinHostPort(loopback, l.next(loopback, firstInterconnectPort, portStep))
}

// draft is what the settings of a new node are made from.
type draft struct {
	Member
	cluster string
	seeds   []string
	founder bool
	// password is the content of PasswordFile; without one the node has no such file.
	password []byte
	tls      bool
}

// settings returns the text of server.env. No value needs quotes, and comments have lines of their own, as systemd wants.
func (l layout) settings(d draft) []byte {
	var text strings.Builder
	say := func(comment string) { fmt.Fprintf(&text, "\n# %s\n", comment) }
	set := func(flag, value string) { fmt.Fprintf(&text, "%s=%s\n", Variable(flag), value) }
	text.WriteString("# Settings of nervix-server. Paths are relative to this folder, so start the server here:\n" +
		"#   set -a; . ./server.env; nervix-server\n# With systemd, give this file as EnvironmentFile and this folder as WorkingDirectory.\n")
	set("node-id", d.Name)
	set("cluster-id", d.cluster)
	set("db-path", Settings{}.Get("db-path"))

	say("Clients and senders")
	for _, listener := range listeners {
		host := loopback
		if listener.public && !isLocal(d.Endpoint) {
			host = ""
		}
		set(listener.flag, net.JoinHostPort(host, l.next(machineOf(d.Endpoint), portOf(Settings{}.Get(listener.flag)), listener.step)))
	}
	if d.tls {
		set("grpc-tls-cert-file", CertificateFile)
		set("grpc-tls-key-file", KeyFile)
	}
	if d.password != nil {
		set("superuser-password-file", PasswordFile)
	}

	say("Other nodes")
	listen := d.Endpoint
	if !isLocal(d.Endpoint) {
		listen = ":" + strconv.Itoa(portOf(d.Endpoint))
	}
	set("interconnect-listen", listen)
	set("interconnect-endpoint", d.Endpoint)
	set("interconnect-certificate", CertificateFile)
	set("interconnect-key", KeyFile)
	set("interconnect-ca", AuthorityFile)
	set("seeds", strings.Join(d.seeds, ","))

	say("Only one node may found the cluster. It does so when its store is empty and no seed knows of one.")
	set("found-cluster", strconv.FormatBool(d.founder))
	if d.founder {
		say("From this time on, and once another node has joined, it needs an answer from a majority of the seeds for that.")
		set("found-alone-until", time.Now().Add(foundingTime).UTC().Format(time.RFC3339))
	}
	return []byte(text.String())
}
