package main

import (
	"cmp"
	"embed"
	"os"
	"path/filepath"
	"strings"
)

// setup holds the configurations of Benthos, the program that starts Flink, and the graphs of Nervix.
//
//go:embed configs flink graphs
var setup embed.FS

// product is a program that does a row's work.
type product struct {
	name  string
	start func(s *setting) *child
}

// tuned is how peers run: collecting garbage less often than Go's default made each of them faster.
// Nervix sets 200 by itself.
const tuned = "GOGC=400"

func (b *bench) benthos(r *row) *product {
	return &product{"benthos", func(s *setting) *child {
		return b.start("benthos", append(s.environment, tuned), filepath.Join(b.bin, "benthos"), "-c", b.config("configs", r.peer))
	}}
}

func (b *bench) config(folder, name string) string {
	return filepath.Join(b.dir, "setup", folder, name)
}

// nervix is the server of the folder bin.
func (b *bench) nervix(r *row, name, bin string) *product {
	return &product{name, func(s *setting) *child { return b.server(r, s, bin) }}
}

const sessionAddress = "127.0.0.1:14391"

// server starts nervix-server with an empty store and sets the graph up with nervix-cli. One that reads a file waits for s.begin.
func (b *bench) server(r *row, s *setting, bin string) *child {
	store := cmp.Or(s.store, filepath.Join(b.dir, "store"))
	check(os.RemoveAll(store))
	intake := ""
	if r.in == byHTTP {
		intake = intakeAddress
	}
	if r.in == byFile {
		s.environment = append(s.environment, "NERVIX_SOURCE_FOLDERS="+b.dir, "NERVIX_SINK_FOLDERS="+b.dir)
		s.begin = func() { b.client(bin, "--domain", "bench", "--command", "START") }
	}
	process := b.start("nervix", s.environment, filepath.Join(bin, "nervix-server"),
		"--db-path", store, "--grpc-listen", sessionAddress, "--http-listen", intake, "--https-listen", "", "--observability-listen", "")
	awaitPort(process, sessionAddress)
	text, err := os.ReadFile(b.config("graphs", r.graph))
	check(err)
	script := filepath.Join(b.dir, "graph.nspl")
	expanded := os.Expand(string(text), func(name string) string { return value(s.environment, name) })
	check(os.WriteFile(script, []byte(expanded), 0o644))
	b.client(bin, "--file", script)
	return process
}

func (b *bench) client(bin string, arguments ...string) {
	client := b.start("client", nil, filepath.Join(bin, "nervix-cli"), append([]string{"--address", sessionAddress}, arguments...)...)
	<-client.exited
	if client.err != nil {
		fatal("the graph was not set up: see %s", client.log)
	}
}

// value finds a variable in a list of NAME=VALUE.
func value(environment []string, name string) string {
	for _, variable := range environment {
		if found, text, _ := strings.Cut(variable, "="); found == name {
			return text
		}
	}
	fatal("the graph names the unknown variable %s", name)
	return ""
}
