package server

import (
	"path/filepath"
	"strconv"
	"strings"

	"nervix/generated/metric"
	"nervix/runtime/report"
)

// lostName is the file in which a shutdown leaves the number of rows that it has lost. Nobody reads the metrics of a
// process that ends, so the next one counts them.
const lostName = "LOST"

// lostRows returns the sum of nervix_rows_lost_total.
func (s *Server) lostRows() (rows int) {
	families, _ := s.registry.Gather() // What could be gathered comes with an error too.
	for _, family := range families {
		if family.GetName() == "nervix_rows_lost_total" {
			for _, series := range family.GetMetric() {
				rows += int(series.GetCounter().GetValue())
			}
		}
	}
	return rows
}

// leaveLost tells the log and the next process of the rows that the shutdown has lost.
func (s *Server) leaveLost(rows int) {
	if rows == 0 {
		return
	}
	s.log.Warn("rows that no source delivers again were lost in the shutdown", "rows", rows)
	if err := s.config.store.write(filepath.Join(s.config.store.root, lostName), []byte(strconv.Itoa(rows)+"\n")); err != nil {
		s.log.Warn("the next start will not count the lost rows", "error", err)
	}
}

// countLost counts, once, what the last shutdown has lost.
func (s *Server) countLost() {
	path := filepath.Join(s.config.store.root, lostName)
	text, err := s.config.store.read(path)
	if err != nil || s.config.store.fs.Remove(path) != nil {
		return
	}
	if rows, err := strconv.Atoi(strings.TrimSpace(string(text))); err == nil && rows > 0 {
		report.CountLost(s.metrics, metric.LossStopped, rows)
		s.log.Warn("the last shutdown has lost rows that no source delivers again", "rows", rows)
	}
}
