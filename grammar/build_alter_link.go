package grammar

import (
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) ingestorOperation(path string, tree nspl.IIngestorOperationContext) statement.Operation {
	return nspl.VisitIngestorOperation(tree, ingestorOperations{b, path})
}

// ingestorOperations builds the operations on an ingestor.
type ingestorOperations part

func (b ingestorOperations) VisitSetFromIngestSource(tree nspl.IIngestorOperationContext) statement.Operation {
	b.build.openMode = false
	source := b.build.ingestSource(join(b.path, "source"), tree.IngestSource())
	return &statement.SetSource{Source: source, OpenMode: b.build.openMode}
}

func (b ingestorOperations) VisitSetFromClientSource(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetSource{Source: b.build.clientSource(join(b.path, "source"), tree.ClientSource())}
}

func (b ingestorOperations) VisitSetDecodeUsing(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetDecoding{Codec: b.build.folded(join(b.path, "codec"), tree.CodecRef())}
}

func (b ingestorOperations) VisitSetTimestamp(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetTimestamp{Timestamp: b.build.timestamp(join(b.path, "timestamp"), tree.Timestamp())}
}

func (ingestorOperations) VisitDropTimestamp(nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetTimestamp{}
}

func (b ingestorOperations) VisitSetFilter(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetFilter{Filter: b.build.where(join(b.path, "filter"), tree.WhereClause())}
}

func (ingestorOperations) VisitDropFilterWhere(nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetFilter{}
}

func (b ingestorOperations) VisitAddRoute(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.AddEntryRoute{Route: b.build.entryRoute(join(b.path, "route"), tree.AddedEntryRoute())}
}

func (b ingestorOperations) VisitReplaceRoute(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.ReplaceEntryRoute{Route: b.build.entryRoute(join(b.path, "route"), tree.AddedEntryRoute())}
}

func (b ingestorOperations) VisitDropRouteTo(tree nspl.IIngestorOperationContext) statement.Operation {
	return b.build.dropRoute(b.path, tree.RelayRef())
}

func (ingestorOperations) VisitSetGeneralErrorIgnore(nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetGeneralError{Action: model.ErrorActionIgnore}
}

func (ingestorOperations) VisitSetGeneralErrorLog(nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetGeneralError{Action: model.ErrorActionLog}
}

func (b ingestorOperations) VisitSetGeneralErrorGeneralRoute(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetGeneralError{Action: model.ErrorActionLog, Route: b.build.generalRoute(join(b.path, "route"), tree.GeneralRoute())}
}

func (b ingestorOperations) VisitSetQuiesce(tree nspl.IIngestorOperationContext) statement.Operation {
	return &statement.SetQuiesce{Quiesce: b.build.quiesce(join(b.path, "quiesce"), tree.QuiesceMode())}
}

func (b *builder) emitterOperation(path string, tree nspl.IEmitterOperationContext) statement.Operation {
	return nspl.VisitEmitterOperation(tree, emitterOperations{b, path})
}

// emitterOperations builds the operations on an emitter.
type emitterOperations part

func (b emitterOperations) VisitInputOperation(tree nspl.IInputOperationContext) statement.Operation {
	return b.build.inputOperation(b.path, tree)
}

func (b emitterOperations) VisitSetToCodecSink(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetSink{Sink: b.build.codecSink(join(b.path, "sink"), tree.CodecSink())}
}

func (b emitterOperations) VisitSetToRowSink(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetSink{Sink: b.build.rowSink(join(b.path, "sink"), tree.RowSink(), tree.RequestMode())}
}

func (b emitterOperations) VisitSetToHttpSink(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetSink{Sink: b.build.httpSink(join(b.path, "sink"), tree.HttpSink())}
}

func (b emitterOperations) VisitSetToClientSink(tree nspl.IEmitterOperationContext) statement.Operation {
	sink := b.build.clientSink(join(b.path, "sink"), tree.ClientSink())
	// In `REQUIRE USER a, SET MODE ACK …` the parser takes SET for a user. As an operation it sets the same mode, and lets nobody in.
	if last := len(sink.Users) - 1; last > 0 && sink.Users[last] == "set" && tree.ClientSink().AckMode() != nil {
		sink.Users = sink.Users[:last]
	}
	return &statement.SetSink{Sink: sink}
}

func (b emitterOperations) VisitSetMode(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetSinkMode{Mode: b.build.writtenMode(join(b.path, "mode"), tree.AnySinkMode())}
}

func (b emitterOperations) VisitSetClient(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetClient{Client: b.build.folded(join(b.path, "client"), tree.ClientRef())}
}

func (b emitterOperations) VisitSetEncodeUsing(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetEncoding{Codec: b.build.folded(join(b.path, "codec"), tree.CodecRef())}
}

func (emitterOperations) VisitDropEncode(nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetEncoding{}
}

func (b emitterOperations) VisitSetFlush(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetFlush{Flush: b.build.flush(join(b.path, "flush"), tree.Flush())}
}

func (b emitterOperations) VisitSetCommitPolicy(tree nspl.IEmitterOperationContext) statement.Operation {
	return &statement.SetCommit{Commit: b.build.commitPolicy(join(b.path, "commit"), tree.CommitPolicy())}
}

// writtenMode builds a mode without knowing the sink, which decides later whether it fits.
func (b *builder) writtenMode(path string, tree nspl.IAnySinkModeContext) statement.WrittenMode {
	b.mark(path, tree)
	return nspl.VisitAnySinkMode(tree, writtenModes{b, path})
}

// writtenModes builds the mode of SET MODE.
type writtenModes part

func (b writtenModes) VisitBrokerMode(mode nspl.IBrokerModeContext) statement.WrittenMode {
	if ack := mode.AckMode(); ack != nil && ack.AckWindow() == nil && ack.AckTimeout() == nil {
		return &statement.ModeRequest{Retry: b.build.retry(join(b.path, "retry"), ack.Retry())}
	}
	return &statement.ModeBroker{Mode: b.build.sinkMode(join(b.path, "mode"), mode.NoAckMode(), mode.AckMode())}
}

func (b writtenModes) VisitMqttSinkMode(tree nspl.IMqttSinkModeContext) statement.WrittenMode {
	result := &statement.ModeMQTT{}
	result.QoS, result.Mode = b.build.mqttSinkMode(b.path, tree)
	return result
}

func (b writtenModes) VisitJetstream(tree nspl.IAnySinkModeContext) statement.WrittenMode {
	return &statement.ModeJetStream{Mode: b.build.sinkMode(join(b.path, "mode"), nil, tree.AckMode())}
}

func (b writtenModes) VisitSqsSinkMode(mode nspl.ISqsSinkModeContext) statement.WrittenMode {
	return &statement.ModeSQS{Batch: mode.BATCH() != nil, Retry: b.build.retry(join(b.path, "retry"), mode.Retry())}
}
