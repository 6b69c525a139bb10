package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"nervix/tools/harness/localcluster"
)

//go:embed profiler.go.txt
var profiler []byte

// profile leaves ROW-1.prof and ROW-3.prof for each row, and prints the top of their difference.
func (o options) profile(ctx context.Context, chosen []row, input *records) error {
	directory, err := filepath.Abs(o.profiles)
	if err == nil {
		err = buildProfiling(ctx, directory)
	}
	if err != nil {
		return err
	}
	for _, r := range chosen {
		file := func(nodes int) string { return filepath.Join(directory, fmt.Sprintf("%s-%d.prof", r.name, nodes)) }
		for _, nodes := range []int{1, 3} {
			around := func(c *localcluster.Cluster, work func() error) error { return profiled(ctx, c, work, file(nodes)) }
			if _, err := (run{row: r, nodes: nodes, binaries: directory, input: input, around: around}).measure(ctx); err != nil {
				return err
			}
		}
		top, err := goCommand(ctx, "tool", "pprof", "-top", "-nodecount", "15", "-diff_base", file(1), file(3))
		if err != nil {
			return err
		}
		fmt.Printf("\n%s: three processes less one, for %d records\n%s", r.name, o.records, top)
	}
	return nil
}

// buildProfiling builds the programs with the profiler in the server.
func buildProfiling(ctx context.Context, directory string) error {
	server, err := goCommand(ctx, "list", "-f", "{{.Dir}}", "nervix/cmd/nervix-server")
	if err != nil {
		return err
	}
	server = strings.TrimSpace(server)
	source, overlay := filepath.Join(directory, "profiler.go.txt"), filepath.Join(directory, "overlay.json")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{filepath.Join(server, "profiler.go"): source}})
	if err = errors.Join(err, os.MkdirAll(directory, 0o700), os.WriteFile(source, profiler, 0o600), os.WriteFile(overlay, text, 0o600)); err != nil {
		return err
	}
	_, err = goCommand(ctx, "build", "-C", server, "-trimpath", "-overlay", overlay, "-o", directory, ".", "../nervix-cli")
	return err
}

// profiled does the work, and joins the profiles of all servers in one file.
func profiled(ctx context.Context, c *localcluster.Cluster, work func() error, file string) error {
	toggle := func() (err error) {
		for _, n := range c.Nodes {
			err = errors.Join(err, syscall.Kill(n.PID(), syscall.SIGUSR1))
		}
		return err
	}
	if err := errors.Join(toggle(), work(), toggle()); err != nil {
		return err
	}
	arguments := []string{"tool", "pprof", "-proto", "-output", file}
	for _, n := range c.Nodes {
		own := filepath.Join(n.Folder, "cpu.prof")
		if err := c.Until(ctx, func() error { _, err := os.Stat(own); return err }); err != nil {
			return err
		}
		arguments = append(arguments, own)
	}
	_, err := goCommand(ctx, arguments...)
	return err
}

func goCommand(ctx context.Context, arguments ...string) (string, error) {
	var complaints strings.Builder
	command := exec.CommandContext(ctx, "go", arguments...)
	command.Stderr = &complaints
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", command, err, &complaints)
	}
	return string(output), nil
}
