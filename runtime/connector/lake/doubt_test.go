package lake

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/lake/laketest"
)

func TestACommitWhoseSnapshotHasExpiredIsFoundByItsManifest(t *testing.T) {
	cloud, s := openTable(t, idTable, ids...)
	part, mend := s.rows(`[1]`), cloud.Play(loseAnswers(isCommit))
	require.Error(t, s.commit(part))
	mend()
	other := open(t, OpenIceberg, s.config)
	require.NoError(t, other.commit(other.rows(`[2]`)))
	cloud.Change("d.t", "snapshots", cloud.Snapshots("d.t")[1:])
	require.NoError(t, s.commit(part))
	require.Equal(t, []string{`{"id":1}`, `{"id":2}`}, cloud.Scan("d.t"))
}

func TestAFailedConditionWithoutTheObjectIsNoSuccess(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	cloud.Create(buckets["GCS"], idTable)
	s := open(t, OpenIceberg, tableConfig(cloud, "GCS", ids))
	mend := cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if r.Method == http.MethodPost && !isCommit(r) {
			http.Error(w, `{"error":{"errors":[{"reason":"conditionNotMet"}]}}`, http.StatusPreconditionFailed)
			return
		}
		serve(w, r)
	})
	part := s.rows(`[1]`)
	require.ErrorContains(t, s.commit(part), "412")
	require.Empty(t, cloud.Snapshots("d.t"))
	mend()
	require.NoError(t, s.commit(part))
	require.Equal(t, []string{`{"id":1}`}, cloud.Scan("d.t"))
}
