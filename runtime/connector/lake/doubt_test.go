package lake

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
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

func TestAFailedConditionCountsOnlyForAnObjectThatMayExist(t *testing.T) {
	for system, exists := range map[string]string{"S3": "PreconditionFailed", "GCS": "conditionNotMet", "AZURE_BLOB": "ConditionNotMet"} {
		cloud := laketest.NewCloud(t, nil)
		part := openParquet(t, cloud.Client(system), revision.Objects{}, ids...).rows(`[1]`)
		// Each attempt is that of a new sink, whose login may not read.
		attempt := func(status int, reason string) error {
			cloud.Play(func(w http.ResponseWriter, r *http.Request, _ http.HandlerFunc) {
				if r.Method == http.MethodGet {
					w.WriteHeader(http.StatusForbidden)
				} else {
					http.Error(w, "<Code>"+reason+"</Code>", status)
				}
			})
			return openParquet(t, cloud.Client(system), revision.Objects{}, ids...).commit(part)
		}
		for range 2 {
			require.ErrorContains(t, attempt(412, exists), "412", system)
		}
		require.ErrorContains(t, attempt(503, ""), "503")
		require.ErrorContains(t, attempt(412, "orgPolicyConstraintFailed"), "(orgPolicyConstraintFailed)", system)
		require.NoError(t, attempt(412, exists))
	}
}
