package lake

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
)

// races is how often a commit that others overtake is tried at once, before the retry policy takes over.
const races = 5

// turns has a lock for the location of each table. The catalogue of SeaweedFS confirms several commits on one head that
// arrive together, and keeps one. So those of a process take turns.
var turns sync.Map

// CheckIceberg is the Check of the storage of TO ICEBERG. Its credentials may come from the catalogue.
func CheckIceberg(client *revision.Client, _ bool) error {
	if err := storage.Check(client); !errors.Is(err, failure.CodeConnectorSettingMissing) {
		return err
	}
	return nil
}

// appender adds one snapshot to a table for each commit.
type appender struct {
	*sink
	plan    *revision.IcebergSink
	remote  storage.Remote
	catalog *catalog
	draft   draft
	// unmergeable has the paths of manifests whose merge has failed for what they hold.
	unmergeable map[string]bool
}

// OpenIceberg opens TO ICEBERG.
func OpenIceberg(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	a := &appender{plan: config.Sink.(*revision.IcebergSink), unmergeable: map[string]bool{}}
	below, err := storage.Locate(config.Client, a.plan.Location)
	if err != nil {
		return nil, err
	}
	a.remote, err = storage.OpenRemote(config.Client, below, config.Host)
	vended := storage.LacksLogin(err)
	if err != nil && !vended {
		return nil, err
	}
	name := strings.Split(a.plan.Table, ".")
	if len(name) == 1 || slices.Contains(name, "") {
		name = []string{config.Domain, a.plan.Table}
	}
	if a.catalog, err = openCatalog(config, name); err != nil {
		return nil, err
	}
	if vended {
		a.remote = &storage.Vended{Client: config.Client, Below: below}
		a.catalog.header.Set("X-Iceberg-Access-Delegation", "vended-credentials")
	}
	a.sink = newSink(config, a.remote, below)
	return a, nil
}

// Connect implements connector.ConnectingSink.
func (a *appender) Connect(ctx context.Context) error {
	loaded, err := a.load(ctx)
	if err == nil {
		_, err = a.table(loaded)
	}
	if err != nil {
		return (&failure.SinkNotStarted{Emitter: a.config.Emitter}).WithCause(err)
	}
	return a.sink.Connect(ctx)
}

// load also takes the credentials that come with the table. Each attempt begins so, and thus none keeps those that have expired.
func (a *appender) load(ctx context.Context) (*metadata, error) {
	loaded, err := a.catalog.load(ctx)
	if vended, is := a.remote.(*storage.Vended); is && err == nil {
		if err := vended.Renew(loaded.access); err != nil {
			return nil, a.catalog.unfit("comes without usable credentials from the catalogue").WithCause(err)
		}
	}
	return loaded, err
}

// table judges a table as it is defined now.
func (a *appender) table(loaded *metadata) (*table, error) {
	if strings.TrimRight(loaded.Location, "/") != strings.TrimRight(a.plan.Location, "/") {
		return nil, a.catalog.unfit("lies at '" + loaded.Location + "', and LOCATION names another place")
	}
	t, fault := newTable(strings.Join(a.catalog.name, "."), loaded, a.config.Columns)
	if fault != "" {
		return nil, a.catalog.unfit(fault)
	}
	return t, nil
}

// Publish implements connector.Sink.
func (a *appender) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	a.publish(messages, outcomes, func(parts []*connector.Part) (err error) {
		for range races {
			if err = a.attempt(ctx, parts); !errors.Is(err, errOvertaken) {
				break
			}
		}
		if err == nil && a.drafted == parts[0].Commit {
			a.report(a.draft.files)
		}
		return err
	})
}

// attempt never appends twice. An earlier attempt that has succeeded is found in the table. One that is still on its
// way builds on the same head as this one, or on an older, so the catalogue takes at most one of them.
func (a *appender) attempt(ctx context.Context, parts []*connector.Part) error {
	loaded, err := a.load(ctx)
	if err != nil || loaded.has(parts[0].Commit) {
		return err
	}
	if a.drafted != parts[0].Commit || a.draft.table != loaded.UUID || a.draft.version != loaded.Version {
		if err := a.encode(ctx, loaded, parts); err != nil {
			return err
		}
	}
	if a.rows == 0 {
		return nil
	}
	if err := a.upload(ctx, parts[0]); err != nil {
		return err
	}
	added, err := a.snapshotOn(ctx, loaded)
	if added == nil {
		return err
	}
	turn, _ := turns.LoadOrStore(loaded.Location, make(chan struct{}, 1))
	select {
	case turn.(chan struct{}) <- struct{}{}:
		defer func() { <-turn.(chan struct{}) }()
		return a.catalog.commit(ctx, loaded, added)
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Close implements connector.Sink.
func (a *appender) Close(ctx context.Context) error {
	a.catalog.Close()
	return a.sink.Close(ctx)
}
