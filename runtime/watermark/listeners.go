package watermark

import "nervix/generated/message"

// Read returns the watermark and latest time of the source, and whether the source is busy. An ingestor that listens on
// every cluster node adds this reading to a barrier.
func (s *Source) Read(ingestor, node string) message.ListenerReading {
	reading := message.ListenerReading{Ingestor: ingestor, Node: node, Mark: s.Watermark()}
	s.update(func() {
		reading.Latest, reading.Busy = s.latest, s.causes != 0 || s.reading > 0 || s.attempts.Len() > 0
	})
	return reading
}

// Listeners combines the readings of ingestors that listen on every cluster node into the watermark that they would have on
// a single node. The zero value is ready.
//
// An ingestor has come as far as the node that has read its latest time. The slowest node would not do, because that node
// may have got no post for long. But a barrier reads the nodes one after the other, and an earlier row may reach a node
// after it was read. So a watermark holds only when the next barrier has arrived too.
type Listeners struct {
	promised map[string]int64
}

// Join combines the readings of a barrier that has arrived. It returns the watermark that holds now, and the watermark that
// the next barrier may bring.
func (l *Listeners) Join(readings []message.ListenerReading) (mark, next int64) {
	mark, next = Any, Any
	if len(readings) == 0 {
		l.promised = nil
		return mark, next
	}
	leading := map[string]message.ListenerReading{}
	for _, r := range readings {
		if r.Busy {
			mark, next = min(mark, r.Mark), min(next, r.Mark)
		}
		if best, known := leading[r.Ingestor]; !known || r.Latest > best.Latest || r.Latest == best.Latest && r.Mark > best.Mark {
			leading[r.Ingestor] = r
		}
	}
	promised := make(map[string]int64, len(leading))
	for ingestor, r := range leading {
		if r.Latest == None {
			continue // it has delivered nothing, and holds nobody back
		}
		before, known := l.promised[ingestor]
		if !known {
			before = None
		}
		mark, next, promised[ingestor] = min(mark, before, r.Mark), min(next, r.Mark), r.Mark
	}
	l.promised = promised
	return mark, next
}
