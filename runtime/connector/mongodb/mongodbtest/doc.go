// Package mongodbtest runs the real server that $MONGOD names for tests: a replica set of one, with logins and optional TLS.
package mongodbtest
