package datafile

import (
	"slices"
	"sync"

	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
)

// Threads lets inputs be read ahead of one goroutine, and outputs be written behind it. That goroutine meets the same
// pieces, notices and failures in the same order as without them. nil stands for none.
type Threads struct {
	count int
	// reading counts the inputs that are read ahead. There are at most count, so that many files take no more memory.
	reading int
}

// NewThreads returns nil for a single thread.
func NewThreads(count int) *Threads {
	if count <= 1 {
		return nil
	}
	return &Threads{count: count}
}

// depth is the number of pieces of a file that are under way.
func (t *Threads) depth() int { return 2 * t.count }

// inOrder does something on the goroutine that takes the pieces, before it gets the one that is being cut.
func (in *Input) inOrder(do func()) {
	if in.cutting == nil {
		do()
	} else {
		in.cutting.before = append(in.cutting.before, do)
	}
}

// prepared is a piece that was cut ahead. Its memory is used again for a later one.
type prepared struct {
	piece  Piece
	err    error
	before []func()
	// group and decoder hold and decode the payloads.
	group    file.Collector
	decoder  codec.Decoder
	decoding sync.WaitGroup
}

// ahead cuts the pieces of a regular file on another goroutine, and decodes each on a further one. It begins with the
// second piece, because every file is asked for its first one long before its turn.
func (in *Input) ahead(cut Cutter, to *Target, threads *Threads) Cutter {
	if threads == nil {
		return cut
	}
	free, ready := make(chan *prepared, threads.depth()), make(chan *prepared, threads.depth())
	var current *prepared
	asked := false
	return func() (Piece, error) {
		switch {
		case current == nil && (!asked || threads.reading == threads.count):
			asked = true
			return cut()
		case current == nil:
			threads.reading++
			in.readAhead(cut, to, threads, free, ready)
		case current.err != nil:
			return Piece{}, current.err
		default:
			free <- current
		}
		current = <-ready
		current.decoding.Wait()
		for _, do := range current.before {
			do()
		}
		if current.err != nil {
			threads.reading, free, ready = threads.reading-1, nil, nil
		}
		return current.piece, current.err
	}
}

// readAhead starts the goroutines, which end with the input or when it is closed.
func (in *Input) readAhead(cut Cutter, to *Target, threads *Threads, free, ready chan *prepared) {
	for range cap(free) {
		free <- new(prepared)
	}
	var running sync.WaitGroup
	closed := make(chan struct{})
	if in.batches != nil {
		in.batches.Threads = threads.count
	}
	in.closers = append(in.closers, sync.OnceFunc(func() {
		close(closed)
		running.Wait()
	}))
	running.Go(func() {
		for ended := false; !ended; {
			var p *prepared
			select {
			case p = <-free:
			case <-closed:
				return
			}
			in.cutting, p.before = p, nil
			p.piece, p.err = cut()
			if in.cutting, ended = nil, p.err != nil; !ended && p.piece.Record == nil {
				p.keep()
				p.decoding.Add(1)
				running.Go(func() {
					defer p.decoding.Done()
					p.decode(to)
				})
			}
			ready <- p
		}
	})
}

// keep copies the payloads, which the next piece would overwrite.
func (p *prepared) keep() {
	g, piece := &p.group, &p.piece
	g.Reset()
	if g.Made = slices.Grow(g.Made, piece.Size()); piece.Lines != nil {
		piece.Lines = append(g.Made, piece.Lines...)
		return
	}
	for i, record := range piece.Records {
		g.Made = append(g.Made, record...)
		g.Add(g.Made[len(g.Made)-len(record):], piece.Piece.Starts[i])
	}
	piece.Payloads = g.Piece(false).Payloads
}

// decode adds the columns to a piece, unless there is no target. One with a bad record is left to its ingestor.
func (p *prepared) decode(to *Target) {
	if to == nil {
		return
	}
	if p.decoder == nil {
		p.decoder = to.decoder.Another()
	}
	sound := true
	p.decoder.AppendLines(p.piece.Lines, func(int, error) { sound = false })
	for _, record := range p.piece.Records {
		sound = sound && p.decoder.Append(record) == nil
	}
	p.piece.Piece.ShortFloats = !p.decoder.(codec.FloatReader).TakeLong()
	if columns, rows := p.decoder.Finish(); sound {
		p.piece.Record = to.record(columns, rows)
	}
}

// writes are those of an output that are under way. Each has a goroutine, on which it is prepared beside the others, and
// then made in its turn.
type writes struct {
	// places is a ring, which is empty without threads. last is the place of the latest write.
	places []*write
	last   int
}

type write struct {
	done chan struct{}
	// err is that of the first write that has failed.
	err error
}

func (w *write) wait() error {
	if w == nil {
		return nil
	}
	<-w.done
	return w.err
}

// add begins a write when a place is free, and returns the failure of an earlier one. Its preparation may use what
// belongs to that place.
func (w *writes) add(prepare func(place int) (finish func() error)) error {
	if len(w.places) == 0 {
		return prepare(0)()
	}
	before, place := w.places[w.last], (w.last+1)%len(w.places)
	if err := w.places[place].wait(); err != nil {
		return err
	}
	next := &write{done: make(chan struct{})}
	w.places[place], w.last = next, place
	go func() {
		defer close(next.done)
		finish := prepare(place)
		if next.err = before.wait(); next.err == nil {
			next.err = finish()
		}
	}()
	return nil
}

// then adds a write that needs no preparation.
func (w *writes) then(finish func() error) error {
	return w.add(func(int) func() error { return finish })
}

// wait returns when all writes are made.
func (w *writes) wait() error {
	if len(w.places) == 0 {
		return nil
	}
	return w.places[w.last].wait()
}
