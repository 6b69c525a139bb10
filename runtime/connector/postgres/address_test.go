package postgres

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector/table/tabletest"
	"nervix/runtime/net/certificate/certificatetest"
)

func clientOf(address string, more ...revision.Setting) *revision.Client {
	return &revision.Client{Name: "c", Settings: append(more, revision.Setting{Key: "addr", Value: address})}
}

func TestAddressesOweNothingToTheEnvironment(t *testing.T) {
	for _, name := range []string{"PGHOST", "PGUSER", "PGPASSWORD", "PGDATABASE", "PGSSLMODE", "PGSSLROOTCERT", "PGOPTIONS", "PGPORT"} {
		t.Setenv(name, "environment")
	}
	for address, want := range map[string]string{
		"postgres://u@h": "h 5432 u//  1",
		"PostgreSQL://u:p%40%27+@[::1]:7/d%20b?sslmode=require": "::1 7 u/p@'+/d b  0",
		"postgres://a:1,b/d?user=u&sslmode=disable":             "a 1 u//d  1",
		"postgres://u@h?options=-c%20a%3D+1":                    "h 5432 u// -c a=+1 1",
		"  Host = h\r\nuser=u password='a \\'b\\\\' dbname=d\n": `h 5432 u/a 'b\/d  1`,
	} {
		config, _, err := read(clientOf(address), "name")
		require.NoError(t, err, address)
		require.Equal(t, want, fmt.Sprintf("%s %d %s/%s/%s %s %d",
			config.Host, config.Port, config.User, config.Password, config.Database, config.RuntimeParams["options"], len(config.Fallbacks)))
	}
}

func TestWrongAddressesAreNamedAndNotShown(t *testing.T) {
	_, certificates := certificatetest.Mounted(t)
	for address, want := range map[string]string{
		"mysql://u:hunter2@h":                   "is neither",
		"postgres://u:hunter2/x@h/d":            "is neither",
		"postgres://u:hunter2?x@h/d":            "has a parameter other than",
		"host=h password='hunter2":              "is neither",
		"user=u password=hunter2":               "names no host",
		"postgres://:hunter2@h":                 "names no user",
		"host=h user=u passfile=hunter2":        "has a parameter other than",
		"host=h user=u sslmode=hunter2":         "has an sslmode other than",
		"host=h user=u port=hunter2":            "has a wrong value for port",
		"postgres://u:hunter2@h?sslmode=prefer": "allows plain text",
	} {
		_, _, err := read(clientOf(address, tabletest.Trusting(certificates)), "name")
		require.ErrorIs(t, err, failure.CodeConnectorSetting, address)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "hunter2")
	}
}
