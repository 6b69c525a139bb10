package store

import (
	"context"
	_ "embed"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"nervix/tools/harness/launch"
)

// models names everything that the store declares: a domain, a kind and a name a line.
//
//go:embed models.txt
var models string

// Check opens a copy of a packed store with the programs of a folder, and writes what is in it and how it
// goes on.
func Check(ctx context.Context, programs, archive string, out io.Writer) (err error) {
	home, err := os.MkdirTemp("", "nervix-store-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(home)) }()
	if err := unpack(archive, home); err != nil {
		return err
	}
	broker, err := openBroker(ctx, filepath.Join(home, "log"))
	if err != nil {
		return err
	}
	defer broker.Close()
	client, err := filepath.Abs(filepath.Join(programs, "nervix-cli"))
	if err != nil {
		return err
	}
	server, err := launch.Start(ctx, filepath.Join(programs, "nervix-server"), home, "--db-path", filepath.Join(home, "db"))
	if err != nil {
		return err
	}
	v := &visit{ctx: ctx, client: client, home: home, server: server, out: out}
	for _, part := range []func(*visit){domains, users, latest, resources, flow, offsets, declarations, complaints} {
		part(v)
	}
	return errors.Join(v.err, server.Stop())
}

func domains(v *visit) {
	v.chapter("domains: two run on, one stays stopped")
	v.tell(v.ask("-c", "LIST DOMAINS;"), every, "none")
}

func users(v *visit) {
	v.chapter("users: eve with her password, nobody else")
	v.say("%d", len(v.ask("-u", "eve", "--password", "eve-password", "-c", "LIST DOMAINS;")))
	v.tell(first(v.ask("-u", "eve", "--password", "other", "-c", "LIST DOMAINS;")), every, "nothing")
}

func latest(v *visit) {
	v.chapter("latest rows of each branch")
	v.tell(v.ask("-d", "shop", "-c", "SHOW RELAY latest MATERIALIZED STATE;"), containing("payload"), "none")
	v.tell(last(v.ask("-d", "clocked", "-c", "SHOW RELAY ticks MATERIALIZED STATE;")), every, "none")
}

var (
	manifest = regexp.MustCompile(` manifest_checksum.*`)
	content  = regexp.MustCompile(`root_checksum=(.{12}).*`)
)

func resources(v *visit) {
	v.chapter("resources")
	for _, resource := range []string{"shop cities", "shop certs", "shelf geo", "shelf protos", "shelf modules", "shelf nothing"} {
		domain, name, _ := strings.Cut(resource, " ")
		for _, line := range v.ask("-d", domain, "-c", "DESCRIBE RESOURCE "+name+";") {
			if !strings.Contains(line, "version_details") {
				v.say("%s", content.ReplaceAllString(manifest.ReplaceAllString(line, ""), "content=$1"))
			}
		}
	}
	v.tell(v.ask("-d", "shop", "-c", "LOOKUP cities KEY 'OSL';"), every, "none")
}

// flow sends orders through the domain shop, some of which the store knows already.
func flow(v *visit) {
	v.chapter("the domain goes on: duplicates stay out, the open window gets its last two rows, the log is read on")
	relays := []struct{ name, rows string }{{"unique_orders", "2"}, {"summaries", "1"}, {"moving", "1"}, {"all_orders", "3"}}
	passed := make([][]string, len(relays))
	var readers sync.WaitGroup
	for i, relay := range relays {
		reader := *v // failures of concurrent readers stay apart
		readers.Go(func() {
			passed[i] = reader.ask("-d", "shop", "subscribe", relay.name, "--count", relay.rows, "--timeout", "20s")
			if reader.err != nil {
				passed[i] = append(passed[i], reader.err.Error())
			}
		})
	}
	v.until("the subscriptions open", func() bool { return v.subscriptions() == len(relays) })
	for _, id := range []int{1, 5, 18, 19, 20} { // 1, 5 and 18 were there
		v.post("/orders", id, "acme")
	}
	v.post("/seed", 213, "initech") // 201 to 212 were read
	readers.Wait()
	for i, relay := range relays[:3] {
		v.say("%s:", relay.name)
		v.tell(passed[i], every, "none")
	}
	v.say("all_orders, in any order:")
	slices.Sort(passed[3])
	v.tell(passed[3], every, "none")
}

func offsets(v *visit) {
	v.chapter("offsets of the domain")
	var told []string
	v.until("the ingestor from_log has partitions", func() bool {
		told = v.ask("-d", "shop", "-c", "DESCRIBE INGESTOR from_log;")
		return slices.ContainsFunc(told, containing("kafka instance 0 partitions: 0,1"))
	})
	v.tell(told, func(line string) bool { return strings.HasPrefix(line, "kafka") }, "none")
}

func declarations(v *visit) {
	v.chapter("every model, as it was written")
	for _, model := range lines(models) {
		domain, name, _ := strings.Cut(model, " ")
		v.tell(v.ask("-d", domain, "-c", "SHOW CREATE "+name+";"), every, name+" is gone")
	}
}

var (
	complaint = regexp.MustCompile(`level=(WARN|ERROR)|panic`)
	moment    = regexp.MustCompile(`^time=[^ ]* `)
)

func complaints(v *visit) {
	v.chapter("what the server complained about")
	var found []string
	for _, line := range v.log() {
		// A slow disk is the machine's fault, not that of the store.
		if complaint.MatchString(line) && !strings.Contains(line, "the disk is slow") {
			found = append(found, moment.ReplaceAllString(line, ""))
		}
	}
	v.tell(found, every, "nothing")
}

func every(string) bool { return true }

func containing(part string) func(string) bool {
	return func(line string) bool { return strings.Contains(line, part) }
}

func first(lines []string) []string { return lines[:min(1, len(lines))] }

func last(lines []string) []string { return lines[max(0, len(lines)-1):] }
