package grammar

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/antlr4-go/antlr/v4"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

// statement builds the statement of a parse tree.
func (b *builder) statement(tree nspl.IStatementContext) statement.Statement {
	return nspl.VisitStatement(tree, statements{b})
}

// statements builds each kind of statement.
type statements struct{ build *builder }

func (b statements) VisitCreateStatement(tree nspl.ICreateStatementContext) statement.Statement {
	return b.build.create(tree)
}

func (b statements) VisitAlterStatement(tree nspl.IAlterStatementContext) statement.Statement {
	return b.build.alter(tree)
}

func (b statements) VisitDropStatement(tree nspl.IDropStatementContext) statement.Statement {
	return b.build.drop(tree)
}

func (b statements) VisitShowStatement(tree nspl.IShowStatementContext) statement.Statement {
	return b.build.show(tree)
}

func (b statements) VisitDescribeStatement(tree nspl.IDescribeStatementContext) statement.Statement {
	return b.build.describe(tree)
}

func (b statements) VisitStartDomain(tree nspl.IStartDomainContext) statement.Statement {
	return b.build.start(tree)
}

func (statements) VisitStopDomain(nspl.IStopDomainContext) statement.Statement {
	return &statement.StopDomain{}
}

func (b statements) VisitUseDomain(tree nspl.IUseDomainContext) statement.Statement {
	return &statement.UseDomain{Name: b.build.folded("name", tree.DomainRef())}
}

func (statements) VisitListDomains(nspl.IListDomainsContext) statement.Statement {
	return &statement.ListDomains{}
}

func (statements) VisitBegin(nspl.IBeginContext) statement.Statement {
	return &statement.Begin{}
}

func (statements) VisitCommit(nspl.ICommitContext) statement.Statement {
	return &statement.Commit{}
}

func (statements) VisitRevert(nspl.IRevertContext) statement.Statement {
	return &statement.Revert{}
}

func (b statements) VisitDeleteSubscription(tree nspl.IDeleteSubscriptionContext) statement.Statement {
	return &statement.DeleteSubscription{Name: b.build.folded("name", tree.SubscriptionRef())}
}

func (b statements) VisitAttachTransaction(tree nspl.IAttachTransactionContext) statement.Statement {
	return &statement.AttachTransaction{
		Transaction: b.build.filled("transaction", "a transaction id", tree.QUOTED()),
	}
}

func (b statements) VisitUploadResource(upload nspl.IUploadResourceContext) statement.Statement {
	return &statement.UploadResource{
		Name:      b.build.folded("name", upload.ResourceRef()),
		Directory: b.build.filled("directory", "a directory", upload.QUOTED()),
	}
}

func (b statements) VisitRebindResource(tree nspl.IRebindResourceContext) statement.Statement {
	return b.build.rebind(tree)
}

func (b statements) VisitResetWasm(tree nspl.IResetWasmContext) statement.Statement {
	return b.build.reset(tree)
}

func (b statements) VisitRewindIngestor(tree nspl.IRewindIngestorContext) statement.Statement {
	result := &statement.RewindIngestor{Name: b.build.folded("name", tree.IngestorRef())}
	if written := tree.Instant(); written != nil {
		result.To = &statement.RewindPoint{}
		result.To.Text, result.To.Instant = b.build.instant("to.text", written)
	}
	return result
}

func (statements) VisitResetDropped(nspl.IResetDroppedContext) statement.Statement {
	return &statement.ResetDropped{}
}

func (b statements) VisitLookup(tree nspl.ILookupContext) statement.Statement {
	return &statement.Lookup{
		HashMap: b.build.folded("hash_map", tree.HashMapRef()), Key: b.build.literalValue("key", tree.LiteralValue()),
	}
}

func (b statements) VisitCordonNode(tree nspl.ICordonNodeContext) statement.Statement {
	return &statement.CordonNode{Node: b.build.nodeID("node", tree.NodeRef())}
}

func (b statements) VisitUncordonNode(tree nspl.IUncordonNodeContext) statement.Statement {
	return &statement.UncordonNode{Node: b.build.nodeID("node", tree.NodeRef())}
}

func (b statements) VisitDrainNode(tree nspl.IDrainNodeContext) statement.Statement {
	return &statement.DrainNode{Node: b.build.nodeID("node", tree.NodeRef())}
}

func (b statements) VisitRebalance(tree nspl.IRebalanceContext) statement.Statement {
	return &statement.Rebalance{Domain: b.build.rebalanced(tree)}
}

func (b statements) VisitRelocate(tree nspl.IRelocateContext) statement.Statement {
	return &statement.Relocate{Relocation: b.build.relocation(tree.Relocation())}
}

func (b statements) VisitBackup(tree nspl.IBackupContext) statement.Statement {
	return b.build.backup(tree)
}

func (b statements) VisitRestore(tree nspl.IRestoreContext) statement.Statement {
	return b.build.restore(tree)
}

// filled reads a string that must not be empty.
func (b *builder) filled(path, use string, token antlr.TerminalNode) string {
	b.markToken(path, token)
	text := b.unquoted(token.GetSymbol())
	if text == "" {
		b.fault(&failure.InvalidName{Name: text, Use: use, Reason: "it is empty", Place: placeOf(token.GetSymbol())})
	}
	return text
}

// entity reads the connector and entity that a statement names an ingestor by. The model of the
// ingestor decides whether they fit.
func (b *builder) entity(tree nspl.IIngestorEntityContext) statement.Entity {
	if tree == nil {
		return statement.EntityNone
	}
	b.mark("entity", tree)
	entity, _ := statement.ParseEntity(b.joined(tree, "_"))
	return entity
}

// joined returns the words of a tree in upper case with a separator between them.
func (b *builder) joined(tree antlr.ParserRuleContext, separator string) string {
	text := ""
	for i, child := range tree.GetChildren() {
		if i > 0 {
			text += separator
		}
		text += strings.ToUpper(b.tokenText(child.(antlr.TerminalNode).GetSymbol()))
	}
	return text
}

func (b *builder) domain(tree nspl.ICreateDomainContext, exists bool) statement.Statement {
	result := &statement.CreateDomain{IfNotExists: exists}
	if paced := tree.PacedDomain(); paced != nil {
		b.mark("pace", paced)
		result.Name = b.folded("name", paced.FreshName())
		result.Pace = &statement.Pace{
			Period: b.duration("pace.period", paced.Duration(0)), Skew: b.duration("pace.skew", paced.Duration(1)),
		}
		if result.Pace.Period.Text != "" && result.Pace.Period.Nanoseconds == 0 {
			b.outOfRange("PERIOD", "must be greater than zero", paced.Duration(0))
		}
	} else {
		result.Name = b.folded("name", tree.FreshName())
	}
	if placement := tree.DomainPlacement(); placement != nil {
		result.Placement = b.placementPolicy("placement", placement.PlacementPolicy())
	}
	return result
}

func (b *builder) outOfRange(subject, requirement string, tree antlr.ParserRuleContext) {
	b.fault(&failure.OutOfRange{Subject: subject, Requirement: requirement, Place: b.place(tree)})
}

func (b *builder) subscription(tree nspl.ICreateSubscriptionContext) statement.Statement {
	result := &statement.CreateSubscription{
		Name: b.folded("name", tree.FreshName()), Relay: b.folded("relay", tree.RelayRef()),
		SampleRate: b.rate("sample_rate", tree.SampleRate()), Where: b.where("where", tree.WhereClause()),
	}
	if tree.DROPPING() != nil {
		result.Delivery = statement.DeliveryDropping
	}
	return result
}

// key builds the key of a Model that is named together with its kind: the last part of such a tree
// is a slot, which knows the kind of its names.
func (b *builder) key(path string, tree antlr.ParserRuleContext) model.Key {
	b.mark(path, tree)
	return b.slot(path, tree.GetChild(tree.GetChildCount()-1).(antlr.ParserRuleContext))
}

// slot builds the key of a Model from the slot that names it.
func (b *builder) slot(path string, tree antlr.ParserRuleContext) model.Key {
	slot, _ := nspl.SlotOf(tree.GetRuleIndex())
	kind, _ := model.ParseKind(string(slot.Kind))
	return model.Key{Kind: kind, Name: b.folded(join(path, "name"), tree)}
}

// rfc3339 is the form of an instant. The reader of the time package takes more than that.
var rfc3339 = regexp.MustCompile(`^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]([01]\d|2[0-3]):[0-5]\d)$`)

var (
	// earliest and latest bound the instants that fit nanoseconds since 1970 in 64 bits.
	earliest = time.Unix(0, -1<<63).UTC()
	latest   = time.Unix(0, 1<<63-1).UTC()
)

func (b *builder) start(tree nspl.IStartDomainContext) statement.Statement {
	at := tree.StartAt()
	if at == nil {
		return &statement.StartDomain{Resume: tree.RESUME() != nil}
	}
	b.mark("at", at)
	point := &statement.StartPoint{Now: at.NOW() != nil, Rate: 1}
	if written := at.Instant(); written != nil {
		point.Text, point.Instant = b.instant("at.text", written)
	}
	if rate := at.TimeRate(); rate != nil {
		point.Rate = b.timeRate(rate)
	}
	return &statement.StartDomain{At: point}
}

// instant reads a point in time. A bare word has the place of one and is
// none, whatever it says.
func (b *builder) instant(path string, tree nspl.IInstantContext) (text string, nanoseconds int64) {
	b.mark(path, tree)
	text = tree.GetText()
	if written := tree.QUOTED(); written != nil {
		text = b.unquoted(written.GetSymbol())
	}
	wrong := func(reason string) {
		b.fault(&failure.InvalidInstant{Text: clip(text), Reason: reason, Place: b.place(tree)})
	}
	at, err := time.Parse(time.RFC3339Nano, text)
	switch {
	case err != nil || !rfc3339.MatchString(text):
		wrong("it is not RFC 3339 with an offset")
	case at.Before(earliest) || at.After(latest):
		wrong("it lies outside of " + earliest.Format(time.RFC3339Nano) + " to " + latest.Format(time.RFC3339Nano))
	default:
		nanoseconds = at.UnixNano()
	}
	return text, nanoseconds
}

// timeRate reads the speed of a clock.
func (b *builder) timeRate(tree nspl.ITimeRateContext) float64 {
	b.mark("at.rate", tree)
	text := tree.NUMERAL().GetText()
	rate, err := strconv.ParseFloat(text, 64)
	switch {
	case err != nil:
		b.fault(&failure.InvalidLiteral{Form: "rate", Text: clip(text), Reason: "it is not finite", Place: b.place(tree)})
	case rate == 0:
		b.outOfRange("TIME RATE", "must be greater than zero", tree)
	}
	return rate
}

func (b *builder) rebind(tree nspl.IRebindResourceContext) statement.Statement {
	result := &statement.RebindResource{
		Resource: b.folded("resource", tree.ResourceRef()), Version: b.version("version", tree.VersionSelector()),
	}
	seen := map[model.Key]bool{}
	for i, user := range tree.AllRebindUser() {
		key := b.key(list("", "users", i), user)
		if seen[key] {
			b.fault(&failure.InvalidClause{Clause: "FOR", Reason: "names " + key.Kind.Text() + " '" + clip(key.Name) + "' twice", Place: b.place(user)})
		}
		seen[key] = true
		result.Users = append(result.Users, key)
	}
	return result
}

func (b *builder) reset(tree nspl.IResetWasmContext) statement.Statement {
	result := &statement.ResetState{Processor: b.folded("processor", tree.WasmRef())}
	if domain := tree.DomainRef(); domain != nil {
		result.Domain = b.folded("domain", domain)
	}
	result.Scope = nspl.VisitResetWasm(tree, resetScopes{b})
	return result
}

// resetScopes builds the scope of a reset.
type resetScopes struct{ build *builder }

func (resetScopes) VisitUnbranched(nspl.IResetWasmContext) statement.ResetScope {
	return &statement.ResetUnbranched{}
}

func (resetScopes) VisitAllBranches(nspl.IResetWasmContext) statement.ResetScope {
	return &statement.ResetAll{}
}

func (b resetScopes) VisitBranchValues(tree nspl.IResetWasmContext) statement.ResetScope {
	branch := &statement.ResetBranch{}
	seen := map[string]bool{}
	for i, value := range tree.AllBranchValue() {
		at := list("scope", "values", i)
		b.build.mark(at, value)
		field := b.build.folded(join(at, "field"), value.Field())
		b.build.distinct("BRANCH VALUES", seen, field, value)
		branch.Values = append(branch.Values, statement.BranchBinding{Field: field, Value: b.build.signedLiteral(join(at, "value"), value.SignedLiteral())})
	}
	return branch
}

// signedLiteral builds a literal whose number may have a sign.
func (b *builder) signedLiteral(path string, tree nspl.ISignedLiteralContext) model.Expression {
	b.mark(path, tree)
	switch {
	case tree.LiteralValue() != nil:
		return b.literalValue(path, tree.LiteralValue())
	case tree.MINUS() == nil:
		return b.number(tree.Number())
	}
	b.mark(join(path, "operand"), tree.Number())
	return &model.Unary{Operator: model.UnaryOperatorNegate, Operand: b.number(tree.Number())}
}
