package execution

import (
	"fmt"
	"slices"
	"time"

	"nervix/generated/driver"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/report"
)

// keptBacklog passes records from one source of an ingestor to the next, over an exchange or a rebuild.
type keptBacklog struct {
	*connector.Backlog
	uncount func()
}

// backlogged lists the ingestors that run here and whose systems neither deliver again nor wait for an answer.
func (k *keptState) backlogged(desired *revision.ExecutionRevision) (ingestors []revision.Identity) {
	if desired.Mode != revision.BuildModeRunning {
		return nil
	}
	l := newLayout(k.saved.config.Peers, desired)
	for i := range desired.Nodes {
		here := l.runs(desired.Nodes[i].Identity)
		if plan, is := desired.Nodes[i].Plan.(*revision.Ingestor); is && here && driver.UseSource(plan.Source).Backlog {
			ingestors = append(ingestors, desired.Nodes[i].Identity)
		}
	}
	return ingestors
}

// backlogsOf returns the backlogs that the sources of a revision use.
func (k *keptState) backlogsOf(desired *revision.ExecutionRevision) map[revision.Identity]*connector.Backlog {
	backlogs := map[revision.Identity]*connector.Backlog{}
	for _, identity := range k.backlogged(desired) {
		if _, exists := k.backlogs[identity]; !exists {
			k.backlogs[identity] = newBacklog(k.saved.config, desired.Domain, identity)
		}
		backlogs[identity] = k.backlogs[identity].Backlog
	}
	return backlogs
}

func newBacklog(config *Config, domain string, ingestor revision.Identity) keptBacklog {
	backlog := &connector.Backlog{Lost: func(records int) {
		config.Metrics.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossStopped}).Add(float64(records))
		config.Reporter.Report(report.Event{
			Time: time.Now(), Severity: report.Warning, Kind: report.RowLoss, Domain: domain, Node: ingestor, Rows: records,
			Message: fmt.Sprintf("%d row(s) that no source delivers again were received and never admitted", records),
		})
	}}
	drops := report.NewTally(config.Reporter)
	backlog.Dropped = func(records int, why connector.DropReason) {
		config.Metrics.RowsLostTotal.With(metric.LossLabels{Loss: metric.LossDropped}).Add(float64(records))
		drops.Report(report.Event{
			Time: time.Now(), Severity: report.Warning, Kind: report.Drop, Domain: domain, Node: ingestor, Rows: records,
			Message: "messages were dropped because " + string(why),
		})
	}
	uncount := config.Budget.Watch(metric.HoldingClients, domain, ingestor.Kind.String()+" "+ingestor.Name, backlog.Bytes)
	return keptBacklog{backlog, func() {
		uncount()
		drops.Flush()
	}}
}

// pruneBacklogs gives up what no source of a revision takes over. The sources that left it have ended.
func (k *keptState) pruneBacklogs(desired *revision.ExecutionRevision) {
	staying := k.backlogged(desired)
	for identity, kept := range k.backlogs {
		if !slices.Contains(staying, identity) {
			kept.Discard()
			kept.uncount()
			delete(k.backlogs, identity)
		}
	}
}

// announce tells the sources that have a successor in a revision, until the returned function is called.
func (k *keptState) announce(desired *revision.ExecutionRevision) (done func()) {
	tell := func(staying []revision.Identity) {
		for identity, kept := range k.backlogs {
			kept.Continued.Store(slices.Contains(staying, identity))
		}
	}
	tell(k.backlogged(desired))
	return func() { tell(nil) }
}
