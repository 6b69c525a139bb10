package scenario

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestRenewedSecretsAreReadWithoutAStop(t *testing.T) {
	secrets := t.TempDir()
	var valid atomic.Value
	renew := func(token string) {
		require.NoError(t, os.MkdirAll(filepath.Join(secrets, "served"), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(secrets, "served", "api"), []byte(token+"\n"), 0o600))
	}
	renew("first&one")
	valid.Store("first&one")
	h := newHook(t, "", func(w http.ResponseWriter, r *http.Request, _ string) {
		if token := r.URL.Query().Get("key") + r.Header.Get("X-Api-Key"); token != valid.Load() {
			w.WriteHeader(http.StatusUnauthorized)
		} else if r.Method == http.MethodGet {
			fmt.Fprintf(w, `{"id":%d}`, len(token))
		}
	}, "--secrets-dir", secrets)
	h.execute(
		"CREATE CLIENT polled TYPE HTTP CONFIG {'endpoint' = '"+h.receiver.URL+"/in?key={{ secret api }}'};",
		"CREATE CLIENT keyed TYPE HTTP CONFIG {'endpoint' = '"+h.receiver.URL+"', 'headers' = 'X-Api-Key: {{ secret api }}'};",
		`CREATE EMITTER out FROM rows TO HTTP keyed METHOD 'POST' PATH '/out'`+quickly+`ENCODE USING json INHERIT ALL`+atOnce,
		`CREATE INGESTOR polled FROM HTTP polled EVERY 20ms ON QUIESCE SUSPEND DECODE USING json TO rows INHERIT ALL UNBRANCHED`+atOnce)
	await := func(request string) {
		require.Eventually(t, func() bool { return slices.Contains(h.got(), request) }, patience, glance, request)
	}
	await(`POST /out {"id":9}`)

	valid.Store("second")
	h.post(`{"id":1}`)
	for _, step := range []string{"INGESTOR polled", "EMITTER out"} {
		require.Eventually(t, func() bool { return strings.Contains(h.execute("DESCRIBE "+step+";"), "401") }, patience, glance)
	}
	renew("second")
	await(`POST /out {"id":1}`)
	await(`POST /out {"id":6}`) // the poll has the new token, and the emitter has come past the rows before
	require.NotContains(t, h.written(), "second")
}

func TestUsersHearOfSettingsWithoutEffectAndOfASinkThatRefusesEveryRow(t *testing.T) {
	h := newHook(t, `CREATE EMITTER out FROM rows TO HTTP hook METHOD 'POST' PATH '/'`+quickly+`ENCODE USING json INHERIT ALL`+atOnce,
		func(w http.ResponseWriter, _ *http.Request, request string) {
			if !strings.Contains(request, "fine") {
				w.WriteHeader(http.StatusBadRequest)
			}
		})
	h.post(`{"id":1}`, `{"id":2}`, `{"id":3}`)

	const warning = "setting 'authorisation' of client 'odd' has no effect: Nervix has no such setting for HTTP; did you mean 'authorization'?"
	require.Contains(t, h.execute("CREATE CLIENT odd TYPE HTTP CONFIG {'authorisation' = 'private'};"), "\nwarning: "+warning)
	refused(t, h.ctx, h.session, `CREATE EMITTER odd FROM rows TO HTTP odd METHOD 'POST' PATH '/'`+quickly+`ENCODE USING json INHERIT ALL`+atOnce, failure.CodeUnfitClient)
	refused(t, h.ctx, h.session, "CREATE CLIENT far TYPE HTTP CONFIG {'authorization' = '{{ secret ../other/key }}'};", failure.CodeUnfitClient)
	h.execute("CREATE RELAY another SCHEMA row UNBRANCHED;")
	require.Equal(t, 1, strings.Count(h.written(), warning))
	require.NotContains(t, h.written(), "private")

	warns := func() bool { return strings.Contains(h.execute("SHOW CLUSTER STATUS;"), "the sink refuses every row") }
	require.Eventually(t, warns, patience, glance)
	h.post(`{"id":4,"name":"fine"}`)
	require.Eventually(t, func() bool { return !warns() }, patience, glance)
}
