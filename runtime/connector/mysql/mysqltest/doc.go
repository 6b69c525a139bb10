// Package mysqltest starts a MariaDB server for tests, or the MySQL server that the variable MYSQLD names.
package mysqltest
