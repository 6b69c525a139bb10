// Package mysqltest starts a MariaDB server for tests. Debian has no MySQL.
package mysqltest
