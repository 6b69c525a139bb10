package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// serverGoal is the multiple of the CPU time of a server that Flink with checkpoints should need.
	serverGoal = 5
	// resultPatience is how long a server may give no result.
	resultPatience = 2 * time.Minute
)

// One slot and one thread for the collector cost Flink the least CPU time. It listens on loopback only.
var (
	javaOptions = []string{
		"-Xmx8g", "-Xmn512m", "-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true",
		"--add-opens=java.base/java.util=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED",
	}
	flinkSettings = []string{
		"parallelism.default=1", "pipeline.object-reuse=true", "state.backend.type=hashmap", "table.local-time-zone=UTC",
		"table.exec.sink.upsert-materialize=NONE", "rest.bind-port=0", "rest.bind-address=127.0.0.1", "rest.address=127.0.0.1",
		"jobmanager.bind-host=127.0.0.1", "jobmanager.rpc.address=127.0.0.1", "taskmanager.bind-host=127.0.0.1", "taskmanager.host=127.0.0.1",
	}
	miniBatches = []string{"table.exec.mini-batch.enabled=true", "table.exec.mini-batch.allow-latency=1s", "table.exec.mini-batch.size=1000000"}
)

// trial is one job on one input.
type trial struct {
	*bench
	*flinkJob
	// folder has the streams, and state is one on a disk.
	folder, state string
}

// cost is what a program has needed for the smaller and the larger input.
type cost [2]struct{ seconds, megabytes float64 }

// further returns the CPU seconds of a further million sales, which leaves out the start of the program.
func (c *cost) further(sizes [2]int) float64 {
	return (c[1].seconds - c[0].seconds) / float64(sizes[1]-sizes[0]) * 1e6
}

// flink gives each chosen job to run and to a server, and the same to Flink without and with checkpoints. It returns their table.
func (b *bench) flink(chosen *regexp.Regexp, withPeer bool) (table string) {
	sizes := [2]int{b.sales / b.scale / 10, b.sales / b.scale}
	state := temporary("", "nervix-bench-state-")
	defer os.RemoveAll(state)
	for i := range flinkJobs {
		job := &flinkJobs[i]
		var wanted [2]fingerprint
		for _, program := range []string{"run", "server"} {
			name := "flink/" + job.name + "/" + program
			if !chosen.MatchString(name) || program == "server" && job.onlyRun {
				continue
			}
			var own, peer cost
			for size, count := range sizes {
				t := trial{b, job, filepath.Join(b.dir, fmt.Sprint("streams-", count)), state}
				if _, err := os.Stat(t.folder); err != nil {
					writeStreams(t.folder, count)
				}
				if wanted[size].count == 0 {
					_, _, wanted[size] = t.underRun(fingerprint{})
				}
				measure := map[string]func(fingerprint) (float64, float64, fingerprint){"run": t.underRun, "server": t.onServer}[program]
				own[size].seconds, own[size].megabytes = median(name, b.runs, wanted[size], measure)
				if withPeer {
					peer[size].seconds, peer[size].megabytes = median(name+" of Flink", 1, wanted[size], func(fingerprint) (float64, float64, fingerprint) {
						return t.inFlink(program == "server")
					})
				}
			}
			goal := map[string]float64{"run": job.goal, "server": serverGoal}[program]
			table = cmp.Or(table, "| row | CPU s per further million: Nervix | Flink | ratio | goal | peak MB: Nervix | Flink | ten times the rows: CPU | memory |\n| --- |"+strings.Repeat(" --: |", 8)+"\n")
			table += fmt.Sprintf("| %s | %.2f | %.2f | **%.1f** | %.0f | %.0f | %.0f | %.1f | %.2f%s |\n", name, own.further(sizes), peer.further(sizes), peer.further(sizes)/own.further(sizes),
				goal, own[1].megabytes, peer[1].megabytes, own[1].seconds/own[0].seconds, own[1].megabytes/own[0].megabytes, map[bool]string{true: " (state grows)"}[job.grows])
		}
	}
	if table != "" {
		table += fmt.Sprintf("\n%s. Medians of %d runs of Nervix, and single runs of Flink, on %d and %d sales.\n", machine(), b.runs, sizes[0], sizes[1])
	}
	return table
}

// median measures some runs, each of which must give the wanted results.
func median(name string, runs int, want fingerprint, measure func(want fingerprint) (seconds, megabytes float64, got fingerprint)) (seconds, megabytes float64) {
	var times, peaks []float64
	for range runs {
		cpu, peak, got := measure(want)
		if got != want || got.count == 0 {
			fatal("%s: %d results instead of the %d of run, or other ones", name, got.count, want.count)
		}
		fmt.Fprintf(os.Stderr, "%-34s %8d results, CPU s %.2f, peak %.0f MB\n", name, got.count, cpu, peak)
		times, peaks = append(times, cpu), append(peaks, peak)
	}
	return middle(times), middle(peaks)
}

// graph writes that of the job, with further statements, and returns its path.
func (t trial) graph(each, further string) string {
	text := "CREATE DOMAIN bench; USE bench; BEGIN; CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '" + t.folder + "'};"
	branch, steps, found := strings.Cut(t.nspl, ";")
	if !found || !strings.HasPrefix(branch, "CREATE BRANCH") {
		branch, steps = "", t.nspl
	} else {
		branch += ";"
	}
	text += branch
	for _, in := range t.inputs {
		text += fmt.Sprintf("CREATE INGESTOR %[1]s_in FROM FILES ON FOLDER disk LOCATION '' MATCH '%[1]s.jsonl' IN TIME ORDER DECODE JSON (ts DATETIME, %s) TIMESTAMP AT ts INTO %[1]s %[3]s;",
			in.name, in.nspl, in.route)
	}
	path := t.config("graphs", "job.nspl")
	check(os.WriteFile(path, []byte(text+strings.ReplaceAll(steps, "$EACH", each)+further+"COMMIT;"), 0o644))
	return path
}

// underRun emits totals for each two minutes of the sales, which is about as often as Flink does in each second of its own.
func (t trial) underRun(fingerprint) (seconds, megabytes float64, got fingerprint) {
	results := newHarvest(t.flinkJob, filepath.Join(t.folder, "out"))
	arguments := `run "$IN" --threads 1 --out results="$OUT"`
	for _, in := range t.inputs {
		arguments += fmt.Sprintf(" --in %[1]s_in=%s/%[1]s.jsonl", in.name, t.folder)
	}
	cpu, peak := t.runTool(runTool, arguments, t.graph("2m", ""), filepath.Join(results.folder, "results.jsonl"))
	return cpu.Seconds(), float64(peak) / 1e6, results.take()
}

// onServer counts from the START to the last result.
func (t trial) onServer(want fingerprint) (seconds, megabytes float64, got fingerprint) {
	results := newHarvest(t.flinkJob, filepath.Join(t.folder, "out"))
	graph := t.graph("1s", "CREATE EMITTER out FROM results TO LINES ON FOLDER disk LOCATION 'out' COMPRESSION NONE COMMIT EACH 1s MAX SIZE 8MiB ENCODE JSON;")
	s := &setting{store: filepath.Join(t.state, "store")}
	server := t.server(&row{in: byFile, graph: filepath.Base(graph)}, s, t.bin)
	defer server.stop()
	before := server.cpu()
	s.begin()
	for moved := time.Now(); got != want && server.running() && time.Since(moved) < resultPatience; time.Sleep(100 * time.Millisecond) {
		seconds, megabytes = (server.cpu() - before).Seconds(), float64(server.peak())/1e6
		if now := results.take(); now != got {
			got, moved = now, time.Now()
		}
	}
	return seconds, megabytes, got
}

func (t trial) inFlink(checkpoints bool) (seconds, megabytes float64, got fingerprint) {
	results, settings, format := newHarvest(t.flinkJob, filepath.Join(t.folder, "out")), slices.Clone(flinkSettings), "json"
	if t.updates {
		settings, format = append(settings, miniBatches...), "debezium-json"
	}
	if checkpoints {
		settings = append(settings, "execution.checkpointing.interval=1s", "execution.checkpointing.dir=file://"+filepath.Join(t.state, "checkpoints"))
	}
	script := ""
	for _, in := range t.inputs {
		script += fmt.Sprintf("CREATE TABLE %[1]s (ts TIMESTAMP_LTZ(3), %s, WATERMARK FOR ts AS ts - INTERVAL '1' SECOND) WITH ('connector' = 'filesystem', "+
			"'path' = '%s/%[1]s.jsonl', 'format' = 'json', 'json.timestamp-format.standard' = 'ISO-8601');", in.name, in.stream.sql, t.folder)
	}
	script += fmt.Sprintf("CREATE TABLE results (k STRING, n BIGINT, total BIGINT) WITH ('connector' = 'filesystem', 'path' = '%s', 'format' = '%s'); INSERT INTO results %s;",
		results.folder, format, t.sql)
	path := t.config("flink", "job.sql")
	check(os.WriteFile(path, []byte(script), 0o644))
	classes := filepath.Join(t.bin, "flink", "pyflink", "lib", "*")
	if jars, _ := filepath.Glob(classes); len(jars) == 0 {
		fatal("Flink is missing: make bench gets it with micromamba; -alone measures no peer")
	}
	arguments := slices.Concat(javaOptions, []string{"-cp", `"` + classes + `"`, t.config("flink", "Job.java"), `"$IN"`}, settings)
	cpu, peak := t.runTool("java", strings.Join(arguments, " "), path, "")
	return cpu.Seconds(), float64(peak) / 1e6, results.take()
}
