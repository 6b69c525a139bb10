package main

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// median of a figure of one product in one row; false when it was not measured.
func (b *bench) median(r *row, product string, figure func(*result) float64) (float64, bool) {
	var list []float64
	for i := range b.results {
		if b.results[i].row == r && b.results[i].product == product {
			list = append(list, figure(&b.results[i]))
		}
	}
	if len(list) == 0 {
		return 0, false
	}
	return quantile(list, 0.5), true
}

// quantile interpolates between the two nearest values.
func quantile(values []float64, q float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	at := q * float64(len(sorted)-1)
	below := int(at)
	above := min(below+1, len(sorted)-1)
	return sorted[below] + (sorted[above]-sorted[below])*(at-float64(below))
}

func cpuOf(r *result) float64  { return r.cpu }
func rateOf(r *result) float64 { return r.rate }
func rssOf(r *result) float64  { return r.rss }
func lostOf(r *result) float64 { return float64(r.lost) }

// table is the report in Markdown.
func (b *bench) table() string {
	var text strings.Builder
	text.WriteString("| row | work | in → out | records | CPU s per million: Nervix | peer | times less | wanted | peak MB: Nervix | peer | lost | records/s | peer |\n")
	text.WriteString("| --- | --- | --- | --: | --: | --: | --: | --: | --: | --: | --: | --: | --- |\n")
	speed, reproduced := b.speed()
	unscaled := ""
	for i := range rows {
		r := &rows[i]
		cpu, measured := b.median(r, "nervix", cpuOf)
		if !measured || r.beside != "" {
			continue
		}
		rss, _ := b.median(r, "nervix", rssOf)
		rate, _ := b.median(r, "nervix", rateOf)
		lost, _ := b.median(r, "nervix", lostOf)
		peer, peerCPU, peerRSS := r.recorded.peer, r.recorded.cpu, r.recorded.rss
		if now, live := b.median(r, "benthos", cpuOf); live {
			peerCPU = now
			peerRSS, _ = b.median(r, "benthos", rssOf)
		} else {
			unscaled += fmt.Sprintf(" %s %.2f and %.1f times,", r.name, peerCPU, peerCPU/cpu)
			peer, peerCPU = fmt.Sprintf("%s, recorded × %.2f", peer, speed), peerCPU*speed
		}
		fmt.Fprintf(&text, "| %s | %s | %s → %s | %s | **%.2f** | %.2f | **%.1f** | %.0f | %.0f | %.0f | %.0f | %s | %s |\n",
			r.name, r.work, r.in, r.out, grouped(b.records(r)), cpu, peerCPU, peerCPU/cpu, r.target, rss, peerRSS, lost,
			grouped(int(rate/1000)*1000), peer)
	}
	fmt.Fprintf(&text, "\n%s, %s. Medians of %d runs", machine(), runtime.Version(), b.runs)
	if reproduced != "" {
		fmt.Fprintf(&text, "; CPU s per M of Benthos: %s", reproduced)
	}
	if unscaled != "" {
		fmt.Fprintf(&text, ". Recorded figures as they were:%s; above they are multiplied by the least ratio of Benthos", strings.TrimSuffix(unscaled, ","))
	}
	noise := 0.0
	for i := range b.results {
		noise = max(noise, b.results[i].noise)
	}
	fmt.Fprintf(&text, ". Others used at most %.0f %% of the machine during a run.\n", noise)
	return text.String() + b.besideTable()
}

// speed tells how much longer than recorded Benthos takes on this machine: the least of its rows, to
// which recorded figures of other peers are scaled, and all of them as text. It is 1 without such rows.
func (b *bench) speed() (factor float64, all string) {
	var each []string
	for i := range rows {
		r := &rows[i]
		now, live := b.median(r, "benthos", cpuOf)
		if !live || r.recorded.cpu == 0 {
			continue
		}
		if ratio := now / r.recorded.cpu; len(each) == 0 || ratio < factor {
			factor = ratio
		}
		each = append(each, fmt.Sprintf("%s %.2f now and %.2f recorded", r.name, now, r.recorded.cpu))
	}
	if len(each) == 0 {
		return 1, ""
	}
	return factor, strings.Join(each, "; ")
}

// grouped writes a number with commas.
func grouped(n int) string {
	text := strconv.Itoa(n)
	for at := len(text) - 3; at > 0; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}

// machine names the class of the machine.
func machine() string {
	model, memory := "unknown processor", ""
	text, _ := os.ReadFile("/proc/cpuinfo")
	for line := range strings.Lines(string(text)) {
		if name, found := strings.CutPrefix(line, "model name"); found {
			model = strings.Join(strings.Fields(strings.TrimLeft(name, "\t :")), " ")
			break
		}
	}
	text, _ = os.ReadFile("/proc/meminfo")
	if fields := strings.Fields(string(text)); len(fields) > 1 {
		if kilobytes, err := strconv.Atoi(fields[1]); err == nil {
			memory = fmt.Sprintf(", %d GiB", (kilobytes+1<<19)>>20)
		}
	}
	return fmt.Sprintf("%d cores (%s)%s", runtime.NumCPU(), model, memory)
}

// besideTable has the rows that are compared with another row of Nervix.
func (b *bench) besideTable() string {
	var text strings.Builder
	for i := range rows {
		r := &rows[i]
		cpu, measured := b.median(r, "nervix", cpuOf)
		if r.beside == "" || !measured {
			continue
		}
		if text.Len() == 0 {
			text.WriteString("\n| row | work | CPU s per million | times | that of | peak MB | lost |\n| --- | --- | --: | --: | --- | --: | --: |\n")
		}
		rss, _ := b.median(r, "nervix", rssOf)
		lost, _ := b.median(r, "nervix", lostOf)
		times := "-"
		other := slices.IndexFunc(rows, func(other row) bool { return other.name == r.beside })
		if theirs, compared := b.median(&rows[other], "nervix", cpuOf); compared {
			times = fmt.Sprintf("%.2f", cpu/theirs)
		}
		fmt.Fprintf(&text, "| %s | %s | **%.2f** | %s | %s | %.0f | %.0f |\n", r.name, r.work, cpu, times, r.beside, rss, lost)
	}
	return text.String()
}
