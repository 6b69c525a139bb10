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
	text.WriteString("| row | work | in → out | records | CPU s per million: Nervix | Benthos | times less | wanted | peak MB: Nervix | Benthos | lost | records/s |\n")
	text.WriteString("| --- | --- | --- | --: | --: | --: | --: | --: | --: | --: | --: | --: |\n")
	for i := range rows {
		r := &rows[i]
		cpu, measured := b.median(r, "nervix", cpuOf)
		if !measured || r.beside != "" {
			continue
		}
		rss, _ := b.median(r, "nervix", rssOf)
		rate, _ := b.median(r, "nervix", rateOf)
		lost, _ := b.median(r, "nervix", lostOf)
		compared, peerRSS := "- | - | -", "-"
		if theirs, ran := b.median(r, "benthos", cpuOf); ran {
			peak, _ := b.median(r, "benthos", rssOf)
			compared, peerRSS = fmt.Sprintf("%.2f | **%.1f** | %.0f", theirs, theirs/cpu, r.target), fmt.Sprintf("%.0f", peak)
		}
		fmt.Fprintf(&text, "| %s | %s | %s → %s | %s | **%.2f** | %s | %.0f | %s | %.0f | %s |\n",
			r.name, r.work, r.in, r.out, grouped(b.records(r)), cpu, compared, rss, peerRSS, lost, grouped(int(rate/1000)*1000))
	}
	fmt.Fprintf(&text, "\n%s, %s. Medians of %d runs", machine(), runtime.Version(), b.runs)
	noise := 0.0
	for i := range b.results {
		noise = max(noise, b.results[i].noise)
	}
	fmt.Fprintf(&text, ". Others used at most %.0f %% of the machine during a run.\n", noise)
	return text.String() + b.besideTable()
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
		theirs, compared := b.median(r, r.beside, cpuOf)
		if other := slices.IndexFunc(rows, func(other row) bool { return other.name == r.beside }); other >= 0 {
			theirs, compared = b.median(&rows[other], "nervix", cpuOf)
		}
		if compared {
			times = fmt.Sprintf("%.2f", cpu/theirs)
		}
		fmt.Fprintf(&text, "| %s | %s | **%.2f** | %s | %s | %.0f | %.0f |\n", r.name, r.work, cpu, times, r.beside, rss, lost)
	}
	return text.String()
}
