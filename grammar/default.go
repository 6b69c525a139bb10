package grammar

import (
	"slices"
	"sync"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/connector"
	"nervix/generated/model"
	"nervix/generated/nspl"
)

// defaultTrees has the parse tree of each *nspl.Default that was needed. The trees are only read.
var defaultTrees sync.Map

// filled returns a clause with the builder of its text: the written one, or else the default. Nothing of a default has a span.
func filled[Tree antlr.ParserRuleContext](b *builder, written Tree, instead *nspl.Default[Tree]) (*builder, Tree) {
	if any(written) != nil {
		return b, written
	}
	tree, known := defaultTrees.Load(instead)
	if !known {
		read, _ := newScanner(instead.Text).next()
		tree, _ = defaultTrees.LoadOrStore(instead, instead.Rule(nspl.NewNsplParser(&stream{tokens: read.tokens})))
	}
	return newBuilder(instead.Text, segment{}), tree.(Tree)
}

// DefaultQuiesce returns the ON QUIESCE clause of a source that declares none; nil without a source. Only a source that
// can neither wait nor refuse gets one that may drop records.
func DefaultQuiesce(source model.Source) model.Quiesce {
	use := connector.UseSource(source)
	instead := &nspl.DefaultEndpointQuiesce
	switch {
	case use == nil:
		return nil
	case use.Durable && slices.Contains(use.Quiesce, connector.QuiesceSuspend):
		instead = &nspl.DefaultWaitingQuiesce
	case slices.Contains(use.Quiesce, connector.QuiesceOverflow):
		instead = &nspl.DefaultPushedQuiesce
	}
	b, tree := filled(nil, nil, instead)
	return b.quiesce("", tree.QuiesceMode())
}

// DefaultQueueMode returns the mode of a new RabbitMQ or SQS source that declares none.
func DefaultQueueMode() (model.AckSequential, *model.QueueParallel) {
	return split((*builder)(nil).sourceMode("", nil))
}

// writesMode reports whether a source has the clause MODE. Whoever chooses that also chooses ON QUIESCE (CP-224).
func writesMode(source antlr.Tree) bool {
	moded, can := source.(interface{ MODE() antlr.TerminalNode })
	return can && moded.MODE() != nil
}

// most reads PARALLEL MAX.
func (b *builder) most(path string, tree nspl.IParallelContext) uint64 {
	if tree != nil && tree.Count() == nil {
		tree = nil
	}
	b, tree = filled(b, tree, &nspl.DefaultParallel)
	return b.count(join(path, "max"), tree.Count())
}

func (b *builder) ackTimeout(path string, tree nspl.IAckTimeoutContext) model.Duration {
	b, tree = filled(b, tree, &nspl.DefaultAckTimeout)
	return b.duration(join(path, "timeout"), tree.Duration())
}

// requestRetry reads the only part of the mode of a sink that makes requests.
func (b *builder) requestRetry(path string, tree nspl.IRequestModeContext) model.Retry {
	b, tree = filled(b, tree, &nspl.DefaultRequestMode)
	return b.retry(join(path, "retry"), tree.Retry())
}

func (b *builder) maxBatch(path string, tree nspl.IMaxBatchContext) uint64 {
	b, tree = filled(b, tree, &nspl.DefaultMaxBatch)
	return b.count(join(path, "max_batch"), tree.Count())
}
