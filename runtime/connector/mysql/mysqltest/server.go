package mysqltest

import (
	"cmp"
	"database/sql"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/go-sql-driver/mysql"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

// Packet is the server's max_allowed_packet.
const Packet = 1 << 20

// IsMySQL reports whether Start runs MySQL, whose program the variable MYSQLD names, instead of MariaDB.
func IsMySQL() bool { return os.Getenv("MYSQLD") != "" }

// Start runs a server until the test ends. The test skips when MariaDB is wanted and not installed.
func Start(t servertest.T) *tabletest.Database {
	home, certificates := tabletest.Home(t)
	// The machine outlives every crash of a test, so the page cache is as good as the disk.
	common := []string{
		"--no-defaults", "--datadir=" + home + "/data", "--tmpdir=" + home, "--innodb-buffer-pool-size=16M",
		"--innodb-flush-log-at-trx-commit=2", "--innodb-use-native-aio=0", "--skip-name-resolve",
	}
	install := installMariaDB
	if IsMySQL() {
		install = installMySQL
	}
	address, port := servertest.Address(t)
	// Zone, mode and autocommit are those that the sink must not rely on.
	server := servertest.New(t, address, append(install(t, home, common),
		"--bind-address=127.0.0.1", "--port="+port, "--socket="+home+"/socket", "--max-allowed-packet=1M",
		"--default-time-zone=+09:00", "--autocommit=0",
		"--ssl-cert="+home+"/tls.crt", "--ssl-key="+home+"/tls.key", "--ssl-ca="+home+"/ca.crt",
	)...)
	server.Prepare = tabletest.Unprivileged
	server.Ready = func() bool { _, err := query(address, "", "SELECT 1"); return err == nil }
	server.Start()
	_, err := query(address, "", "CREATE DATABASE "+tabletest.Name+" CHARACTER SET utf8mb4; CREATE USER test REQUIRE X509; "+
		"CREATE USER "+tabletest.User+" IDENTIFIED BY '"+strings.ReplaceAll(tabletest.Password, "'", "''")+"'; "+
		"GRANT ALL ON "+tabletest.Name+".* TO test, "+tabletest.User)
	tabletest.Check(t, err)
	return &tabletest.Database{
		Server: server, Scheme: "mysql", Address: address, Certificates: certificates, Crash: server.Kill,
		Query: func(text string) ([]string, error) { return query(address, tabletest.Name, text) },
	}
}

// installMariaDB makes the files of a server and returns its command.
func installMariaDB(t servertest.T, _ string, common []string) []string {
	install, mariadbd := servertest.Find(t, "mariadb-install-db"), servertest.Find(t, "mariadbd")
	options := slices.Concat(common, []string{"--innodb-log-file-size=8M", "--debug-no-sync"})
	tabletest.Install(t, install, append(options, "--auth-root-authentication-method=normal", "--skip-test-db")...)
	return slices.Concat([]string{mariadbd}, options, []string{"--sql-mode=EMPTY_STRING_IS_NULL,NO_BACKSLASH_ESCAPES"})
}

// installMySQL does the same for MySQL, whose own root may only use the socket when names are not resolved.
func installMySQL(t servertest.T, home string, common []string) []string {
	const root = "CREATE USER root@'127.0.0.1';\nGRANT ALL ON *.* TO root@'127.0.0.1' WITH GRANT OPTION;\n"
	tabletest.Check(t, os.WriteFile(home+"/root.sql", []byte(root), 0o644))
	mysqld := os.Getenv("MYSQLD")
	options := slices.Concat(common, []string{"--innodb-redo-log-capacity=8M", "--sync-binlog=0"})
	tabletest.Install(t, mysqld, append(options, "--initialize-insecure", "--init-file="+home+"/root.sql")...)
	return slices.Concat([]string{mysqld}, options, []string{"--sql-mode=NO_BACKSLASH_ESCAPES", "--loose-mysqlx=OFF"})
}

func query(address, database, text string) (lines []string, err error) {
	config := mysql.NewConfig()
	config.Net, config.Addr, config.User, config.DBName = "tcp", address, "root", database
	config.MultiStatements, config.ReadTimeout, config.Logger = true, time.Minute, &mysql.NopLogger{}
	config.Params = map[string]string{"autocommit": "1", "time_zone": "'+00:00'", "sql_mode": "'STRICT_ALL_TABLES'"}
	dialer, err := mysql.NewConnector(config)
	if err != nil {
		return nil, err
	}
	pool := sql.OpenDB(dialer)
	defer pool.Close()
	rows, err := pool.Query(text)
	if err != nil {
		return nil, err
	}
	for rows.Next() {
		names, _ := rows.Columns() // it fails only on closed rows
		values, places := make([]sql.NullString, len(names)), make([]any, len(names))
		for i := range places {
			places[i] = &values[i]
		}
		err = cmp.Or(err, rows.Scan(places...))
		texts := slices.Repeat([]string{"NULL"}, len(values))
		for i, value := range values {
			if value.Valid {
				texts[i] = value.String
			}
		}
		lines = append(lines, strings.Join(texts, "|"))
	}
	return lines, cmp.Or(err, rows.Err(), rows.Close())
}
