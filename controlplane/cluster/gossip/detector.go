package gossip

import (
	"math"
	"time"
)

const (
	// Interval is the time between two rounds.
	Interval = time.Second
	// threshold is the phi at which a process is dead: a live one is silent that long once in 10^8 times.
	threshold = 8
	// longestGap is the longest silence that counts as the pace of a process. A longer one was an outage.
	longestGap = 10 * Interval
	// smoothing is about how many gaps make the mean.
	smoothing = 32
)

// detector is a phi accrual failure detector for exponentially distributed gaps.
type detector struct {
	heartbeat uint64
	last      time.Time     // when the heartbeat was first seen or last grew
	mean      time.Duration // 0 until it has grown; a heartbeat alone may be that of a dead process
}

func (d *detector) hear(heartbeat uint64, now time.Time) {
	if heartbeat <= d.heartbeat {
		return
	}
	if gap := now.Sub(d.last); gap <= longestGap {
		d.mean += (gap - d.mean) / smoothing
	}
	d.heartbeat, d.last, d.mean = heartbeat, now, max(d.mean, Interval)
}

func (d *detector) live(now time.Time) bool {
	return float64(now.Sub(d.last)) < threshold*math.Ln10*float64(d.mean)
}
