package scenario

import (
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/controlplane/client"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/net/certificate/certificatetest"
	"nervix/tools/harness/localcluster"
)

// rarely is a policy under which only a drain commits.
const rarely = "COMMIT EACH 1h MAX SIZE 1GiB"

func lakeClients(store, catalog string) string {
	return "CREATE CLIENT store TYPE S3 CONFIG {'endpoint' = '" + store + "', 'access_key_id' = '" + laketest.AccessKey + "', 'secret_access_key' = '" + laketest.SecretKey + "'};" +
		"CREATE CLIENT tables TYPE ICEBERG_REST CONFIG {'uri' = '" + catalog + "', 'prefix' = 'lake'};"
}

// lakeIntake takes posts at /rows, and answers when they are safe.
const lakeIntake = "CREATE INGESTOR rows FROM ENDPOINT '/rows' MODE ACK PARALLEL MAX 100000 ACK TIMEOUT 2m ON QUIESCE REJECT RETRY AFTER 1s DECODE JSON (id I64) INTO rows;"

// startLake runs statements in the domain plant.
func startLake(t *testing.T, p *process, statements ...string) plant {
	running, file := plant{p, t}, filepath.Join(t.TempDir(), "plant.nspl")
	require.NoError(t, os.WriteFile(file, []byte("CREATE DOMAIN plant; USE plant;"+strings.Join(statements, "\n")+"START;"), 0o600))
	running.run("--file", file)
	return running
}

// toTable makes a table with the column id, and returns an emitter of the same name to it.
func toTable(cloud *laketest.Cloud, domain, name, rest string) string {
	location := cloud.Create("s3://lake", laketest.Table{Name: domain + "." + name, Columns: []string{"id long"}})
	return fmt.Sprintf("CREATE EMITTER %s FROM rows TO ICEBERG ON S3 store TABLE %[1]s LOCATION '%s' CATALOG tables %s;", name, location, rest)
}

func idRows(first, count int) (rows []string) {
	for id := range count {
		rows = append(rows, fmt.Sprintf(`{"id":%d}`, first+id))
	}
	return rows
}

// offer posts rows once. The status is 0 without an answer.
func (p plant) offer(path string, rows ...string) <-chan int {
	status := make(chan int, 1)
	go func() {
		answer, _ := (&localcluster.Node{HTTP: p.intake}).Post(p.t.Context(), path, []byte(strings.Join(rows, "\n")))
		status <- answer.Status
	}()
	return status
}

func (p plant) takes(path string, rows ...string) {
	p.t.Helper()
	require.Equal(p.t, http.StatusOK, <-p.offer(path, rows...))
}

// stages waits until an emitter has received so many rows.
func (p plant) stages(emitter string, rows int) {
	p.t.Helper()
	p.shows("EMITTER "+emitter, fmt.Sprintf(` +messages_total received \S+ \S+ total=%d `, rows))
}

// holdCommits keeps the commits to tables waiting until release is called.
func holdCommits(t *testing.T, cloud *laketest.Cloud) (waiting *atomic.Int32, release func()) {
	waiting, open := &atomic.Int32{}, make(chan struct{})
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if r.Method == http.MethodPost {
			waiting.Add(1)
			<-open
		}
		serve(w, r)
	})
	release = sync.OnceFunc(func() { close(open) })
	t.Cleanup(release)
	return waiting, release
}

func TestIcebergTablesOnEachStorageGetTheRow(t *testing.T) {
	p, cloud := begun(t), laketest.NewCloud(t, nil)
	statements := []string{
		lakeClients(cloud.URL, cloud.URL), lakeIntake, "CREATE CLIENT google TYPE GCS CONFIG {'service_path' = '" + cloud.URL + "', 'no_auth' = 'true'};",
		"CREATE CLIENT azure TYPE AZURE_BLOB CONFIG {'endpoint' = '" + cloud.URL + "', 'account_key' = 'YQ=='};",
	}
	stores := [][2]string{{"S3 store", "s3://lake"}, {"S3 store", "s3://lake"}, {"GCS google", "gs://lake"}, {"AZURE_BLOB azure", "wasbs://lake@me.blob.core.windows.net"}}
	for i, store := range stores {
		location := cloud.Create(store[1], laketest.Table{Name: fmt.Sprint("plant.t", i), Columns: []string{"id long", "at timestamptz"}})
		statements = append(statements, fmt.Sprintf("CREATE EMITTER e%d FROM rows TO ICEBERG ON %s TABLE t%[1]d VALUES {'id' = id, 'at' = '2026-01-05T09:30:00.123456789Z' AS DATETIME} "+
			"LOCATION '%[3]s' CATALOG tables COMMIT EACH 10ms MAX SIZE 1MiB;", i, store[0], location))
	}
	running := startLake(t, p, statements...)
	running.takes("/rows", idRows(1, 1)...)
	for i, store := range stores {
		require.Equal(t, []string{`{"at":"2026-01-05T09:30:00.123456Z","id":1}`}, cloud.Scan(fmt.Sprint("plant.t", i)))
		require.Contains(t, running.cli(fmt.Sprintf("SHOW CREATE EMITTER e%d;", i)), fmt.Sprintf("TO ICEBERG ON %s TABLE t%d ", store[0], i))
	}
	for name, content := range cloud.Objects("") {
		if require.Regexp(t, `^plant\.t\d/(data/.*\.parquet|metadata/.*\.avro)$`, name); strings.HasSuffix(name, ".parquet") {
			require.Equal(t, "timestamp[us, tz=UTC]", laketest.Parquet(t, content).Schema().Field(1).Type.String())
		}
	}
	running.shows("EMITTER e0", "last commit: rows=1 files=1 ", ` +messages_total sent \S+ \S+ total=1 `, "transient error: -$")
}

func TestRowsThatFailBeforeACommitGoToTheErrorRoute(t *testing.T) {
	folder := t.TempDir()
	p, cloud := begun(t, "--sink-folders", folder), laketest.NewCloud(t, nil)
	location := cloud.Create("s3://lake", laketest.Table{Name: "plant.t", Columns: []string{"id int"}})
	running := startLake(t, p, lakeClients(cloud.URL, cloud.URL), lakeIntake, "CREATE RELAY failed (id I64, code STRING, operation STRING);",
		"CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '"+folder+"'};",
		"CREATE EMITTER e FROM rows TO ICEBERG ON S3 store TABLE t VALUES {'id' = 6000000000 / id} LOCATION '"+location+"' CATALOG tables COMMIT EACH 10ms MAX SIZE 1MiB "+
			"ON MESSAGE ERROR SEND TO failed SET id = input.id, code = error.code, operation = error.operation;",
		"CREATE EMITTER letters FROM failed TO LINES ON FOLDER disk LOCATION 'failed' COMMIT EACH 10ms MAX SIZE 1MiB ENCODE JSON;")
	running.takes("/rows", `{"id":6}`, `{"id":0}`, `{"id":1}`, `{"id":3}`)
	require.Equal(t, []string{`{"id":1000000000}`, `{"id":2000000000}`}, cloud.Scan("plant.t"))
	require.Equal(t, []string{`{"id":0,"code":"evaluation","operation":"values"}`, `{"id":1,"code":"external","operation":"publish"}`}, laketest.Rows(t, laketest.Folder(t, folder)))
}

func TestEmittersOfFilesSayWhyTheyCannotStart(t *testing.T) {
	p, cloud, folder := begun(t), laketest.NewCloud(t, nil), t.TempDir()
	running := startLake(t, p, lakeClients(cloud.URL, cloud.URL), lakeIntake, "CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '"+folder+"'};",
		"CREATE EMITTER missing FROM rows TO ICEBERG ON S3 store TABLE t LOCATION 's3://lake/plant.t' CATALOG tables "+rarely+";",
		"CREATE EMITTER barred FROM rows TO PARQUET ON FOLDER disk LOCATION 'a' "+rarely+";")
	running.shows("EMITTER missing", `transient error: failed to initialize .*table 'plant\.t' does not exist in the catalogue$`)
	running.shows("EMITTER barred", `transient error: failed to initialize .*lies within no folder that the server's --sink-folders allows$`)
	require.Empty(t, cloud.Objects(""))
	require.Empty(t, laketest.Folder(t, folder))
	cloud.Create("s3://lake", laketest.Table{Name: "plant.t", Columns: []string{"id long"}})
	running.shows("EMITTER missing", "transient error: -$")
}

func TestStagedRowsWaitForTheirCommit(t *testing.T) {
	p, cloud := begun(t), laketest.NewCloud(t, nil)
	running := startLake(t, p, lakeClients(cloud.URL, cloud.URL), lakeIntake, toTable(cloud, "plant", "t", "COMMIT EACH 1h MAX SIZE 4KiB"))
	sent := 0
	// commits requires that something commits rows which are neither stored nor acknowledged before.
	commits := func(what func() (further int)) {
		t.Helper()
		before, status := len(cloud.Snapshots("plant.t")), running.offer("/rows", idRows(sent, 3)...)
		running.stages("t", sent+3)
		require.Len(t, cloud.Scan("plant.t"), sent)
		require.Empty(t, status)
		sent += 3
		sent += what()
		require.Equal(t, http.StatusOK, <-status)
		require.Equal(t, idRows(0, sent), cloud.Scan("plant.t"))
		require.Len(t, cloud.Snapshots("plant.t"), before+1)
	}
	commits(func() int { running.takes("/rows", idRows(sent, 600)...); return 600 })
	commits(func() int { running.cli("ALTER EMITTER t SET COMMIT EACH 2h MAX SIZE 1GiB;"); return 0 })
	commits(func() int { require.NoError(t, p.stop()); return 0 })
}

func TestAStalledCommitKeepsItsRecordWithTheSource(t *testing.T) {
	p, cloud := begun(t), laketest.NewCloud(t, nil)
	log := startCountingBrokers(t)
	running := startLake(t, p, lakeClients(cloud.URL, cloud.URL),
		"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+log.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		"CREATE INGESTOR rows FROM KAFKA log TOPIC orders OFFSET BY DOMAIN MODE ACK PARALLEL ACK TIMEOUT 1s ON QUIESCE SUSPEND DECODE JSON (id I64) INTO rows;",
		toTable(cloud, "plant", "t", "COMMIT EACH 10ms MAX SIZE 1MiB MODE ACK RETRY POLICY BACKOFF 500ms MAX 500ms"))
	var tries atomic.Int32
	mend := cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if r.Method != http.MethodPost {
			serve(w, r)
			return
		}
		tries.Add(1)
		w.WriteHeader(http.StatusServiceUnavailable)
	})
	require.NoError(t, log.writer.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: oneRow(0)}).FirstErr())
	running.until(func() (any, bool) { return tries.Load(), tries.Load() > 5 }) // more than twice the ACK TIMEOUT
	running.shows("EMITTER t", "transient error: .*the catalogue answered with status 503", "reconnect backoff: 500ms")
	require.Empty(t, cloud.Scan("plant.t"))
	mend()
	running.shows("EMITTER t", ` +messages_total sent \S+ \S+ total=1 `)
	running.shows("INGESTOR rows", ` +messages_total sent \S+ \S+ total=1 `)
	running.cli("STOP;")
	require.Equal(t, idRows(0, 1), cloud.Scan("plant.t"))
}

func TestForceTakesStagedRowsToAnotherStore(t *testing.T) {
	p, gone, other := begun(t), laketest.NewCloud(t, nil), laketest.NewCloud(t, nil)
	gone.Stop()
	running := startLake(t, p, lakeClients(gone.URL, gone.URL), strings.NewReplacer("CLIENT store", "CLIENT other", "CLIENT tables", "CLIENT more").Replace(lakeClients(other.URL, other.URL)),
		lakeIntake, "CREATE EMITTER e FROM rows TO LINES ON S3 store LOCATION 's3://lake' COMMIT EACH 10ms MAX SIZE 1MiB ENCODE JSON;")
	status := running.offer("/rows", idRows(0, 3)...)
	running.shows("EMITTER e", "transient error: .*refused")
	running.cli("ALTER EMITTER e SET CLIENT other FORCE;")
	require.Equal(t, http.StatusOK, <-status)
	require.Equal(t, idRows(0, 3), laketest.Rows(t, other.Objects("")))
}

func TestRenewedSecretsOfStoreAndCatalogueAreRead(t *testing.T) {
	secrets := t.TempDir()
	p := begun(t, "--secrets-dir", secrets)
	authority, mine := certificatetest.Mounted(t)
	secure, err := authority.Server(false, "127.0.0.1")
	require.NoError(t, err)
	cloud := laketest.NewCloud(t, secure)
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if strings.Contains(r.Header.Get("Authorization"), "expired") {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		serve(w, r)
	})
	require.NoError(t, os.Mkdir(secrets+"/plant", 0o700))
	write := func(name, value string) {
		require.NoError(t, os.WriteFile(filepath.Join(secrets, "plant", name), []byte(value), 0o600))
	}
	write("key", "expired")
	write("token", "expired")
	const trust = " MOUNT certs CONFIG {'tls_ca_file' = '{{ certs }}/ca.crt', "
	running := startLake(t, p, "CREATE RESOURCE certs; UPLOAD RESOURCE certs VERSION '"+mine+"';",
		"CREATE CLIENT store TYPE S3"+trust+"'endpoint' = '"+cloud.URL+"', 's3.access-key-id' = '{{ secret key }}', 'secret_access_key' = '{{ secret key }}'};",
		"CREATE CLIENT tables TYPE ICEBERG_REST"+trust+"'uri' = '"+cloud.URL+"', 'token' = '{{ secret token }}'};",
		lakeIntake, toTable(cloud, "plant", "t", "COMMIT EACH 10ms MAX SIZE 1MiB MODE ACK RETRY POLICY BACKOFF 10ms MAX 50ms"))
	status := running.offer("/rows", idRows(0, 1)...)
	running.shows("EMITTER t", "transient error: .*the catalogue answered with status 401")
	write("token", "renewed")
	running.shows("EMITTER t", "transient error: .*S3 answered with status 401")
	write("key", "renewed")
	require.Equal(t, http.StatusOK, <-status)
	require.Equal(t, idRows(0, 1), cloud.Scan("plant.t"))
	require.NotContains(t, p.written(), "expired")
}

// Each move begins while rows are staged whose source has not heard of them.
func TestHandoffsCommitWhatIsStagedAndRepeatNoRow(t *testing.T) {
	c, cloud, log := startCluster(t, lasting), laketest.NewCloud(t, nil), startCountingBrokers(t)
	c.on(c.Nodes[0], "BEGIN;"+lakeClients(cloud.URL, cloud.URL)+"COMMIT;",
		"CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '"+log.log.ListenAddrs()[0]+"', 'auto.offset.reset' = 'earliest'};",
		clauses.Replace("CREATE INGESTOR orders FROM KAFKA log TOPIC orders OFFSET BY DOMAIN "+confirmedGroups+intoRows))
	c.on(c.Nodes[1], toTable(cloud, "served", "t", rarely), "CREATE EMITTER files FROM rows TO PARQUET ON S3 store LOCATION 's3://lake/files' "+rarely+";")
	sent := 0
	for _, move := range []string{
		"RELOCATE INGESTOR orders ONTO NODE " + c.Nodes[2].Name + " IGNORE PREFERENCES;", "DRAIN NODE " + c.Nodes[1].Name + ";", "UNCORDON NODE " + c.Nodes[1].Name + ";",
		"RELOCATE EMITTER t ONTO NODE " + c.Nodes[1].Name + " IGNORE PREFERENCES;", "STOP;",
	} {
		if strings.HasPrefix(move, "UNCORDON") {
			c.run(move)
			continue
		}
		owners := c.owners()
		c.must(log.writer.ProduceSync(c.ctx, &kgo.Record{Topic: "orders", Value: oneRow(sent)}).FirstErr())
		sent++
		received := regexp.MustCompile(fmt.Sprintf(`messages_total received \S+ \S+ total=%d `, sent))
		c.until("the row is staged", func() bool { return received.MatchString(strings.Join(c.run("DESCRIBE EMITTER t;"), "\n")) })
		require.Len(t, cloud.Scan("served.t"), sent-1)

		waiting, release := holdCommits(t, cloud)
		session, moved := c.session(client.Config{}), make(chan error, 1)
		go func() {
			result, err := session.Execute(c.ctx, move)
			if err == nil {
				err = result.Err()
			}
			moved <- err
		}()
		c.until("the move forces a commit", func() bool { return waiting.Load() > 0 })
		require.Empty(t, moved, "%s has not waited for the commit", move)
		release()
		c.must(<-moved)
		require.Equal(t, idRows(0, sent), cloud.Scan("served.t"), move)
		require.True(t, move == "STOP;" || !maps.Equal(owners, c.owners()), "%s has moved nothing", move)
	}
	require.Equal(t, idRows(0, sent), laketest.Rows(t, cloud.Objects("files/")))
}
