package command

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/record"
)

// distributing starts a node with the resource files. Each barrier announces itself and waits for its verdict.
func distributing(t *testing.T) (n *node, entered <-chan struct{}, verdict chan<- error) {
	enter, verdicts := make(chan struct{}, 8), make(chan error)
	n = start(t, func(c *Config) {
		clusterOf(c).distribute = func(ctx context.Context, _ *record.ResourceVersion) error {
			enter <- struct{}{}
			select {
			case err := <-verdicts:
				return err
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	})
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `CREATE RESOURCE files;`)
	return n, enter, verdicts
}

func (n *node) begin(t *testing.T, r Request) <-chan error {
	done := make(chan error, 1)
	go func() { _, err := n.service.Execute(t.Context(), r); done <- err }()
	return done
}

func TestUploadThatANodeCannotStoreMakesNoVersion(t *testing.T) {
	n, entered, verdict := distributing(t)
	upload := n.upload("files", "one")
	done := n.begin(t, upload)
	<-entered
	require.Equal(t, [][]byte{upload.Upload.Root}, n.service.View().Roots())
	verdict <- &failure.UploadNotStored{Node: "node-2", Reason: "its disk is full"}
	require.ErrorContains(t, <-done, "node 'node-2' cannot store the upload: its disk is full")
	require.Empty(t, n.service.View().Roots())
}

func TestUploadOutlivesTheLeaderOfItsBarrier(t *testing.T) {
	n, entered, verdict := distributing(t)
	upload := n.upload("files", "one")
	done := n.begin(t, upload)
	<-entered
	n.service.Resign()
	require.ErrorIs(t, <-done, failure.ClassOutcomeUnknown)
	require.NoError(t, n.service.Recover(t.Context()))
	<-entered

	// The new leader may lack the content, so it takes the same again, and no other.
	admitted, err := n.service.Uploadable(t.Context(), upload)
	require.NoError(t, err)
	require.Nil(t, admitted)
	other := upload
	other.Upload = version("two")
	_, err = n.service.Uploadable(t.Context(), other)
	require.ErrorIs(t, err, failure.CodeExecutionReferenceConflict)

	done = n.begin(t, upload)
	verdict <- nil
	require.NoError(t, <-done)
	require.EqualValues(t, 1, n.service.View().Resources("d")["files"])
}

func TestDropDuringTheBarrierFailsTheUpload(t *testing.T) {
	n, entered, verdict := distributing(t)
	done := n.begin(t, n.upload("files", "one"))
	<-entered
	n.must("1", "d", `DROP RESOURCE files;`)
	verdict <- nil
	require.ErrorIs(t, <-done, failure.CodeUnknownResource)
	require.Empty(t, n.service.View().Roots())
}
