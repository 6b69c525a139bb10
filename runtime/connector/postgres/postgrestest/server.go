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
func Start(t servertest.T) *tabletest.Database { return install(t, false) }

// StartLogical is Start for change capture. Its transaction ids lie beyond 2^32, and ALTER SYSTEM can change each of its settings.
func StartLogical(t servertest.T) *tabletest.Database { return install(t, true) }

// program finds one in the directory $POSTGRES_BIN, or else where Debian has it.
func program(t servertest.T, name string) string {
	if directory := os.Getenv("POSTGRES_BIN"); directory != "" {
		return filepath.Join(directory, name)
	}
	return servertest.Find(t, name, "/usr/lib/postgresql/*/bin")
}

func install(t servertest.T, logical bool) *tabletest.Database {
	initdb := program(t, "initdb")
	d := run(t, func(data string) {
		arguments := []string{"-D", data, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"}
		if logical {
			arguments = append(arguments, "--wal-segsize=1")
		}
		tabletest.Install(t, initdb, arguments...)
		tabletest.Check(t, os.WriteFile(filepath.Join(data, "pg_hba.conf"), []byte(logins), 0o600))
		if logical {
			tabletest.Install(t, program(t, "pg_resetwal"), "--epoch=1", data)
			tabletest.Check(t, os.WriteFile(filepath.Join(data, "postgresql.conf"), []byte("wal_level = logical\nmax_replication_slots = 64\nmax_wal_senders = 64\n"), 0o600))
		}
	})
	_, err := query(d.Address, "postgres", "CREATE DATABASE "+tabletest.Name)
	tabletest.Check(t, err)
	d.Must(t, "CREATE USER test SUPERUSER; CREATE USER "+tabletest.User+" SUPERUSER PASSWORD '"+strings.ReplaceAll(tabletest.Password, "'", "''")+"'")
	return d
}

// Shutdown stops a server as pg_ctl does by default.
func Shutdown(d *tabletest.Database) {
	d.Interrupt = syscall.SIGINT
	d.Stop()
	d.Interrupt = syscall.SIGQUIT
}

// Standby restarts a server, and runs a copy of it with its slots. The copy gets no further WAL, and waits for pg_promote.
func Standby(t servertest.T, of *tabletest.Database) *tabletest.Database {
	return Copy(t, of, "standby.signal")
}

// Copy restarts a server, and runs a copy of its disk that has some further empty files.
func Copy(t servertest.T, of *tabletest.Database, files ...string) *tabletest.Database {
	original := of.Must(t, "SHOW data_directory")[0]
	Shutdown(of)
	defer of.Start()
	return run(t, func(data string) {
		tabletest.Install(t, "cp", "-R", "-p", original, data)
		for _, file := range files {
			tabletest.Install(t, "touch", filepath.Join(data, file))
		}
	})
}

func run(t servertest.T, fill func(data string)) *tabletest.Database {
	postgres := program(t, "postgres")
	home, certificates := tabletest.Home(t)
	data := filepath.Join(home, "data")
	fill(data)
	address, port := servertest.Address(t)
	// The machine outlives every crash of a test, so the page cache is as good as the disk. The zone is not UTC on purpose.
	server := servertest.New(t, address, postgres, "-D", data, "-h", "127.0.0.1", "-p", port, "-k", "", "-F", "-l", "--shared_buffers=16MB",
		"--timezone=Asia/Tokyo", "--ssl_cert_file="+home+"/tls.crt", "--ssl_key_file="+home+"/tls.key", "--ssl_ca_file="+home+"/ca.crt")
	// SIGQUIT ends all its processes without a checkpoint, so the next start recovers. SIGKILL would leave its sessions running.
	server.Prepare, server.Interrupt = tabletest.Unprivileged, syscall.SIGQUIT
	t.Cleanup(server.Stop)
	server.Ready = func() bool { _, err := query(address, "postgres", "SELECT 1"); return err == nil }
	server.Start()
	return &tabletest.Database{
		Server: server, Scheme: "postgres", Address: address, Certificates: certificates, Crash: server.Stop,
		Query: func(text string) ([]string, error) { return query(address, tabletest.Name, text) },
	}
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
