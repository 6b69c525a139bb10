package postgrestest

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

const logins = `host all postgres 127.0.0.1/32 trust
hostssl all test 127.0.0.1/32 cert
host all all 127.0.0.1/32 scram-sha-256
`

// Start runs a server until the test ends. The test skips when PostgreSQL is not installed.
func Start(t servertest.T) *tabletest.Database {
	const debian = "/usr/lib/postgresql/*/bin"
	initdb, postgres := servertest.Find(t, "initdb", debian), servertest.Find(t, "postgres", debian)
	home, certificates := tabletest.Home(t)
	data := filepath.Join(home, "data")
	tabletest.Install(t, initdb, "-D", data, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync")
	tabletest.Check(t, os.WriteFile(filepath.Join(data, "pg_hba.conf"), []byte(logins), 0o600))
	address, port := servertest.Address(t)
	// The machine outlives every crash of a test, so the page cache is as good as the disk. The zone is not UTC on purpose.
	server := servertest.New(t, address, postgres, "-D", data, "-h", "127.0.0.1", "-p", port, "-k", "", "-F", "-l", "--shared_buffers=16MB",
		"--timezone=Asia/Tokyo", "--ssl_cert_file="+home+"/tls.crt", "--ssl_key_file="+home+"/tls.key", "--ssl_ca_file="+home+"/ca.crt")
	// SIGQUIT ends all its processes without a checkpoint, so the next start recovers. SIGKILL would leave its sessions running.
	server.Prepare, server.Interrupt = tabletest.Unprivileged, syscall.SIGQUIT
	t.Cleanup(server.Stop)
	server.Ready = func() bool { _, err := query(address, "postgres", "SELECT 1"); return err == nil }
	server.Start()
	_, err := query(address, "postgres", "CREATE DATABASE "+tabletest.Name)
	tabletest.Check(t, err)
	d := &tabletest.Database{
		Server: server, Scheme: "postgres", Address: address, Certificates: certificates, Crash: server.Stop,
		Query: func(text string) ([]string, error) { return query(address, tabletest.Name, text) },
	}
	d.Must(t, "CREATE USER test SUPERUSER; CREATE USER "+tabletest.User+" SUPERUSER PASSWORD '"+strings.ReplaceAll(tabletest.Password, "'", "''")+"'")
	return d
}

func query(address, database, text string) (rows []string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	conn, err := pgconn.Connect(ctx, "postgres://postgres@"+address+"/"+database+"?sslmode=disable&timezone=UTC")
	if err != nil {
		return nil, err
	}
	defer conn.Close(ctx)
	results, err := conn.Exec(ctx, text).ReadAll()
	for _, result := range results {
		for _, row := range result.Rows {
			for i := range row {
				if row[i] == nil {
					row[i] = []byte("NULL")
				}
			}
			rows = append(rows, string(bytes.Join(row, []byte("|"))))
		}
	}
	return rows, err
}
