package contract

// Visitor has a method for each variant of Contract, so that code which forgets one does not compile.
type Visitor interface {
	VisitStatic(*Static)
	VisitIngestor(*Ingestor)
	VisitProcessor(*Processor)
	VisitGenerator(*Generator)
	VisitCorrelator(*Correlator)
	VisitJoin(*Join)
	VisitLookupJoin(*LookupJoin)
	VisitEmitter(*Emitter)
}

// Visit calls the method of the variant.
func Visit(c Contract, v Visitor) { c.accept(v) }

func (c *Static) accept(v Visitor)     { v.VisitStatic(c) }
func (c *Ingestor) accept(v Visitor)   { v.VisitIngestor(c) }
func (c *Processor) accept(v Visitor)  { v.VisitProcessor(c) }
func (c *Generator) accept(v Visitor)  { v.VisitGenerator(c) }
func (c *Correlator) accept(v Visitor) { v.VisitCorrelator(c) }
func (c *Join) accept(v Visitor)       { v.VisitJoin(c) }
func (c *LookupJoin) accept(v Visitor) { v.VisitLookupJoin(c) }
func (c *Emitter) accept(v Visitor)    { v.VisitEmitter(c) }

// OperationVisitor has a method for each variant of Operation, so that code which forgets one does not compile.
type OperationVisitor interface {
	VisitJunction(*Junction)
	VisitReingest(*Reingest)
	VisitDeduplicator(*Deduplicator)
	VisitReorderer(*Reorderer)
	VisitWindow(*Window)
	VisitInference(*Inference)
	VisitGuest(*Guest)
}

// VisitOperation calls the method of the variant.
func VisitOperation(o Operation, v OperationVisitor) { o.accept(v) }

func (o *Junction) accept(v OperationVisitor)     { v.VisitJunction(o) }
func (o *Reingest) accept(v OperationVisitor)     { v.VisitReingest(o) }
func (o *Deduplicator) accept(v OperationVisitor) { v.VisitDeduplicator(o) }
func (o *Reorderer) accept(v OperationVisitor)    { v.VisitReorderer(o) }
func (o *Window) accept(v OperationVisitor)       { v.VisitWindow(o) }
func (o *Inference) accept(v OperationVisitor)    { v.VisitInference(o) }
func (o *Guest) accept(v OperationVisitor)        { v.VisitGuest(o) }
