package lake

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/net/location"
)

// manyFiles is the number of files in a commit above which the partitions are too fine.
const manyFiles = 100

// sink is what all three share: the files of the commit that is under way.
type sink struct {
	config  connector.SinkConfig
	store   storage.Store
	below   location.Location
	held    atomic.Int64
	unwatch func()

	// drafted is the commit that files, rows and bytes belong to.
	drafted     uuid.UUID
	files       []file
	rows, bytes int
}

type file struct {
	at location.Location
	// content is nil once it is stored.
	content []byte
}

func newSink(config connector.SinkConfig, store storage.Store, below location.Location) *sink {
	s := &sink{config: config, store: store, below: below}
	s.unwatch = config.Holding.Watch(s.held.Load)
	return s
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error { return storage.Reach(ctx, s.store, s.below) }

// publish is Publish for a sink that stores parts by commit.
func (s *sink) publish(messages []connector.Message, outcomes []error, commit func([]*connector.Part) error) {
	if len(messages) == 0 {
		return
	}
	parts := make([]*connector.Part, len(messages))
	for i := range messages {
		parts[i] = messages[i].Part
	}
	if err := commit(parts); err != nil {
		connector.Fill(outcomes, (&failure.SinkUnavailable{Emitter: s.config.Emitter}).WithCause(err))
		return
	}
	clear(outcomes)
	s.discard()
}

func (s *sink) discard() {
	s.drafted, s.files, s.rows, s.bytes = uuid.Nil, nil, 0, 0
	s.held.Store(0)
}

// add notes a file for upload.
func (s *sink) add(at location.Location, content []byte, rows int) {
	s.files, s.rows, s.bytes = append(s.files, file{at, content}), s.rows+rows, s.bytes+len(content)
	s.held.Add(int64(cap(content)))
}

// upload stores the files that are not stored yet.
func (s *sink) upload(ctx context.Context, first *connector.Part) error {
	if first.Sent == nil {
		first.Sent = new(sync.Map)
	}
	uploads, going := errgroup.WithContext(ctx)
	uploads.SetLimit(storage.Uploads)
	for i := 0; i < len(s.files) && going.Err() == nil; i++ {
		if f := &s.files[i]; f.content != nil {
			uploads.Go(func() error {
				err := storage.Write(ctx, s.store, f.at, f.content, first.Sent)
				if err == nil {
					s.held.Add(-int64(cap(f.content)))
					f.content = nil
				}
				return err
			})
		}
	}
	if err := uploads.Wait(); err != nil {
		return err
	}
	return ctx.Err()
}

// report shows a commit in DESCRIBE.
func (s *sink) report(files int) {
	if files == 0 {
		return
	}
	s.config.Notices.Show("last commit", fmt.Sprintf("rows=%d files=%d bytes=%d at=%s", s.rows, files, s.bytes, time.Now().UTC().Format(time.RFC3339)))
	warning := ""
	if files > manyFiles {
		warning = fmt.Sprintf("a commit has more than %d partitions, and makes a file for each", manyFiles)
	}
	s.config.Notices.Warn("partitions", warning)
}

// Close implements connector.Sink. What is not committed is still with the emitter.
func (s *sink) Close(context.Context) error {
	s.unwatch()
	s.store.Close()
	return nil
}
