package connectors

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	"nervix/generated/model"
)

func TestSinksOfFilesAreJudgedBeforehand(t *testing.T) {
	const commit, keys = " COMMIT EACH 1s MAX SIZE 1MiB", "'access_key_id' = 'a', 'secret_access_key' = '{{ secret a }}'"
	script := func(kind, config, sink string) string {
		return "CREATE RELAY r (id I64, name STRING, note STRING OPTIONAL, card STRING SENSITIVE); CREATE CLIENT c TYPE " + kind + " CONFIG {" + config + "};" +
			"CREATE EMITTER e FROM r TO " + sink + ";"
	}
	parquet := func(clauses string) string {
		return script("S3", keys, "PARQUET ON S3 c LOCATION 's3://b/p' VALUES {'id' = id} "+clauses+commit)
	}
	lines := func(kind, config, location string) string {
		return script(kind, config, "LINES ON "+kind+" c LOCATION '"+location+"'"+commit+" ENCODE JSON INHERIT id")
	}
	catalog := func(config string) string {
		return "CREATE CLIENT k TYPE ICEBERG_REST CONFIG {" + config + "};" + script("S3", "", "ICEBERG ON S3 c TABLE t VALUES {'id' = id} LOCATION 's3://b/t' CATALOG k"+commit)
	}
	iceberg := func(location string) string {
		return strings.Replace(catalog("'uri' = 'https://h'"), "s3://b/t", location, 1)
	}
	csv := func(header string) string {
		return "CREATE SCHEMA o (id I64); CREATE CODEC o FROM CSV " + header + " TO SCHEMA o;" +
			script("S3", keys, "LINES ON S3 c LOCATION 's3://b'"+commit+" ENCODE USING o INHERIT id")
	}
	for _, c := range [][2]string{
		{parquet("PARTITION BY {'name' = name} COMPRESSION ZSTD"), ""},
		{parquet("PARTITION BY {'id' = name}"), "'id'"},
		{parquet("PARTITION BY {'ID' = name}"), "'ID'"},
		{parquet("PARTITION BY {'_a' = name}"), "must not begin with . or _"},
		{parquet("PARTITION BY {'a' = id}"), "STRING"},
		{parquet("PARTITION BY {'a' = note}"), "null"},
		{parquet("PARTITION BY {'a' = card}"), "sensitive"},
		{script("S3", keys, "PARQUET ON S3 c LOCATION 's3://b'"+commit), "sensitive"},
		{script("S3", keys, "PARQUET ON GCS c LOCATION 'gs://b' VALUES {'id' = id}"+commit), "GCS"},
		{script("S3", keys, "LINES ON S3 c LOCATION 's3://b' COMPRESSION SNAPPY"+commit+" ENCODE JSON INHERIT id"), "is not available for TO LINES"},
		{strings.Replace(script("S3", keys, "PARQUET ON S3 c LOCATION 's3://b' PARTITION BY {'name' = upper(name)}"+commit), " SENSITIVE", "", 1), "column 'name' is named twice"},
		{csv(""), "CSV WITHOUT HEADER"},
		{csv("WITHOUT HEADER"), ""},
		{lines("S3", keys, "gs://b"), "must start with s3://"},
		{lines("S3", "", "s3://b"), "setting 'access_key_id' of client 'c' is required"},
		{lines("S3", keys+", 's3.path-style-access' = 'maybe'", "s3://b"), "must be true or false"},
		{lines("GCS", "'credentials_json' = '{{ secret a }}'", "gs://b"), ""},
		{lines("AZURE_BLOB", "'connection_string' = '{{ secret a }}'", "abfss://b"), ""},
		{lines("AZURE_BLOB", "'account_key' = 'a2V5'", "abfss://b"), "LOCATION must name an account"},
		{lines("AZURE_BLOB", "'account_key' = 'a2V5'", "abfss://b@account.dfs.core.windows.net"), ""},
		{lines("S3", keys, "s3://b/"+strings.Repeat("x", 1000)), "LOCATION is too long"},
		{iceberg("lake/t"), "LOCATION must start with s3:// or s3a:// for ON S3"},
		{iceberg("gs://lake/t"), "LOCATION must start with s3:// or s3a:// for ON S3"},
		{iceberg("s3://lake/../t"), "LOCATION must have no level"},
		{lines("AZURE_BLOB", "'account_key' = '!'", "abfss://b"), "must have a key in Base64"},
		{lines("FOLDER", "'path' = '/var/lake'", "a/b"), ""},
		{lines("FOLDER", "'path' = '/var/lake'", strings.Repeat("x", 256)), "more than 255 bytes"},
		{lines("FOLDER", "'path' = '/var/lake'", "a/../../b"), "must have no level that is empty, . or .."},
		{lines("FOLDER", "'path' = 'lake'", "a"), "must be absolute"},
		{catalog("'uri' = 'https://h', 'credential' = '{{ secret a }}'"), ""},
		{catalog("'uri' = 'ftp://h'"), "setting 'uri' of client 'k' is no address of this system; it must begin with http:// or https://"},
		{catalog("'uri' = 'https://h', 'header.X-Key' = '{{ secret a }}', 'header.X-Realm' = 'b'"), ""},
		{catalog("'uri' = 'https://h', 'credentail' = 'a'"), "did you mean 'credential'?"},
		{catalog("'uri' = 'https://h', 'rest.auth.type' = 'oauth2'"), "Nervix has no such setting for ICEBERG_REST"},
		{catalog("'uri' = 'https://h', 's3.sse.type' = 'kms'"), "Nervix has no such setting for ICEBERG_REST"},
		{catalog("'uri' = 'https://h', 'audience' = 'a'"), "it needs 'credential' to be set"},
		{catalog("'uri' = 'https://h', 'token' = 'a', 'credential' = 'b'"), "'credential' is given too, and counts in its place"},
		{catalog("'uri' = 'https://h', 'token' = 'a', 'rest.sigv4-enabled' = 'true'"), "'rest.sigv4-enabled' is given too"},
		{catalog("'uri' = 'https://h', 'token' = 'a', 'host_identity' = 'true'"), "cannot stand beside another login"},
		{lines("S3", keys+", 's3.sse.type' = 'custom', 's3.sse.key' = '{{ secret a }}'", "s3://b"), ""},
		{lines("S3", keys+", 's3.sse.type' = 'custom', 's3.sse.key' = 'YQ=='", "s3://b"), "must be a key of 32 bytes"},
	} {
		says(t, c[0], c[1])
	}
}

func TestAStoredLocationThatCannotWorkStaysAndIsTold(t *testing.T) {
	const archive = "CREATE OR REPLACE EMITTER x FROM r TO ICEBERG ON S3 c TABLE t LOCATION 'lake/t' CATALOG k COMMIT EACH 1m MAX SIZE 1MiB;"
	empty, _ := registry.NewGraph("d", nil)
	stored, err := empty.Apply(statements(t, declarations+"CREATE CLIENT c TYPE S3 CONFIG {}; CREATE CLIENT k TYPE ICEBERG_REST CONFIG {'uri' = 'https://h'};"+archive), registry.Options{})
	require.NoError(t, err)
	checker := clientcheck.Checker{Connectors: Checks()}
	_, err = stored.Graph.Apply(statements(t, archive+"ALTER EMITTER x ADD FROM other;"), registry.Options{ContentCheck: checker})
	require.NoError(t, err)
	m, _ := stored.Graph.Find(model.Key{Kind: model.KindEmitter, Name: "x"})
	require.Equal(t, []string{"emitter 'x': LOCATION must start with s3:// or s3a:// for ON S3"}, checker.Stored(stored.Graph, m))
}
