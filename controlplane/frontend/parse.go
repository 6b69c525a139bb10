package frontend

import (
	"context"
	"sync"

	"nervix/grammar"
)

const (
	// longText is the size in bytes from which a text waits for a turn. Parsing needs hundreds of times the size.
	longText = 16 << 10
	// longTurns is how many long texts are read at a time.
	longTurns = 2
)

// parsers bounds the memory and the cores that all sessions together spend on reading NSPL. The zero value is ready.
type parsers struct {
	once  sync.Once
	turns chan struct{}
}

// enter waits until a text may be read and returns the function that ends its turn.
func (p *parsers) enter(ctx context.Context, text string) (leave func(), err error) {
	if len(text) < longText {
		return func() {}, nil
	}
	return p.turn(ctx)
}

// turn is enter for a text of any size.
func (p *parsers) turn(ctx context.Context) (leave func(), err error) {
	p.once.Do(func() { p.turns = make(chan struct{}, longTurns) })
	select {
	case p.turns <- struct{}{}:
		return func() { <-p.turns }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *parsers) parse(ctx context.Context, text string) (grammar.Request, error) {
	leave, err := p.enter(ctx, text)
	if err != nil {
		return grammar.Request{}, err
	}
	defer leave()
	return grammar.ParseBounded(text)
}
