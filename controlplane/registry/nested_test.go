package registry_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
)

// judged returns the violations of a text; empty if it is valid.
func judged(t *testing.T, text string) string {
	resources, statements := registrytest.Resources(registrytest.Statements(t, text))
	if _, err := registrytest.Empty(t).Apply(statements, registry.Options{Resources: resources}); err != nil {
		return registrytest.Describe(err)
	}
	return ""
}

func requireJudged(t *testing.T, text, want string) {
	t.Helper()
	if got := judged(t, text); want == "" {
		require.Empty(t, got, text)
	} else {
		require.Contains(t, got, want, text)
	}
}

func TestNoSensitiveMemberIsReadIntoAnotherField(t *testing.T) {
	for _, c := range []struct {
		card, other, otherType string
		leaks                  bool
	}{
		{"PATH '$.pay.card'", "OBJECT REST", "JSON", true},
		{"PATH '$.pay.card'", "OBJECT NAMED 'pay'", "JSON", true},
		{"PATH '$.pay.card'", `OBJECT PATH '$["pay"]'`, "JSON", true},
		{"PATH '$.pay[1].card'", "ARRAY PATH '$.pay[*]'", "VEC<JSON>", true},
		{"", "OBJECT PATH '$'", "JSON", true},
		{"NAMED 'c'", "STRING PATH '$.c'", "STRING", true},
		{"PATH '$.card'", "OBJECT REST", "JSON", true},
		{"", "OBJECT REST", "JSON", false},
		{"PATH '$.pay.card'", "OBJECT PATH '$.pay.bank'", "JSON", false},
		{"PATH '$.pay.card'", "OBJECT REST", "JSON SENSITIVE", false},
	} {
		want := ""
		if c.leaks {
			want = "field 'other' would hold the value of the SENSITIVE field 'card'"
		}
		requireJudged(t, "CREATE SCHEMA s (card STRING SENSITIVE, other "+c.otherType+");"+
			"CREATE WIRE JSON SCHEMA w MODE LOOSE (card STRING "+c.card+", other "+c.other+"); CREATE CODEC c FROM WIRE JSON SCHEMA w TO SCHEMA s;", want)
	}
}

func TestRulesOfNestedData(t *testing.T) {
	const (
		base = `CREATE SCHEMA s (doc JSON, docs VEC<JSON>, hidden JSON SENSITIVE, n I64); CREATE RELAY r SCHEMA s UNBRANCHED;
			CREATE RELAY o SCHEMA s UNBRANCHED; CREATE SCHEMA one (f JSON); CREATE SCHEMA number (f I64); CREATE VHOST v localhost;`
		end   = " FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
		emits = "CREATE CLIENT h TYPE HTTP CONFIG {'endpoint' = 'http://localhost:1'}; CREATE EMITTER e FROM r TO HTTP h METHOD 'POST' PATH '/' " +
			"MODE ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE USING c SET f = input.n FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"
	)
	route := func(clause string) string {
		return "CREATE JUNCTION j FROM r UNBRANCHED TO o INHERIT ALL " + clause + end
	}
	wire := func(format, field, schema string) string {
		return "CREATE WIRE " + format + " SCHEMA w MODE LOOSE (f " + field + "); CREATE CODEC c FROM WIRE " + format + " SCHEMA w TO SCHEMA " + schema + ";"
	}
	for text, want := range map[string]string{
		route("SET doc = coalesce(first(docs), IF n > 0 THEN doc ELSE to_json(docs) END), n = count(docs)"): "",
		route("SET doc = json_object('a', hidden)"):                                                         "sensitive",
		route("SET doc = json_merge(doc, hidden)"):                                                          "sensitive",
		route("SET n = coalesce(JSON_VALUE(hidden, '$.a' AS I64), 0)"):                                      "sensitive",
		route("SET n = JSON_VALUE(doc, '$.a' AS I64)"):                                                      "null",
		route("SET doc = 'a'"):                                                                              "parse_json(text)",
		route("WHERE doc = doc"):                                                                            "JSON",
		route("WHERE doc AS STRING = ''"):                                                                   "unsupported_cast",
		route("WHERE is_null(nullif(doc, doc))"):                                                            "nullif",
		route("WHERE CASE doc WHEN doc THEN TRUE END"):                                                      "JSON has no equality",
		route("WHERE JSON_VALUE(doc, '$.a[*]' AS BOOL)"):                                                    "[*] gives a VEC, and no BOOL",
		route("WHERE JSON_VALUE(n, '$' AS BOOL)"):                                                           "JSON or STRING",
		route("WHERE JSON_VALUE(doc, '$')"):                                                                 "'$.id' AS I64",
		route("WHERE JSON_EXISTS(doc, 'a')"):                                                                "must begin with $",
		route("WHERE JSON_EXISTS(doc, json_text(doc))"):                                                     "a constant text",
		route("SET doc = json_object('a', 1, 'b')"):                                                         "followed by the value",
		route("SET doc = json_object('a', 1, 'a', 2)"):                                                      "duplicate_item",

		"CREATE DEDUPLICATOR d FROM r DEDUPLICATE ON input.doc MAX TIME 1s UNBRANCHED TO o INHERIT ALL" + end: "unsupported_type",
		"CREATE BRANCH b SCHEMA one TTL 1s;": "unsupported_type",

		wire("JSON", "STRING", "one"):                                                            "the wire type OBJECT",
		wire("CBOR", "OBJECT", "one"):                                                            "only JSON, jaq and text codecs",
		wire("CBOR", "INTEGER PATH '$.a'", "number"):                                             "needs a JSON wire schema",
		wire("JSON", "INTEGER REST", "number"):                                                   "needs a JSON field",
		wire("JSON", "INTEGER PATH '$[0]'", "number"):                                            "a record is an object",
		wire("JSON", "INTEGER PATH '$.a[*]'", "number"):                                          "[*] gives a VEC",
		wire("JSON", "INTEGER PATH '$.a'", "number") + emits:                                     "field 'f' has a PATH",
		wire("JSON", "INTEGER", "number ENCODE f AS DECIMAL 2"):                                  "DECIMAL needs the wire type NUMBER",
		wire("JSON", "NUMBER", "number ENCODE f AS DECIMAL 2"):                                   "",
		wire("JSON", "STRING", "number ENCODE f AS DATE"):                                        "not DATETIME",
		wire("CBOR", "NUMBER", "number ENCODE f AS DECIMAL 2"):                                   "needs a JSON wire schema, CSV",
		"CREATE WIRE JSON SCHEMA w MODE STRICT (f OBJECT REST);":                                 "needs MODE LOOSE",
		"CREATE WIRE JSON SCHEMA w MODE LOOSE (f OBJECT REST, g OBJECT REST);":                   "only once",
		"CREATE CODEC c FROM TEXT TO SCHEMA s;":                                                  "exactly one field",
		"CREATE CODEC c FROM CSV SEPARATOR ';;' TO SCHEMA s;":                                    "one character",
		`CREATE CODEC c FROM CSV SEPARATOR '\t' TO SCHEMA number;` + emits:                       "",
		"CREATE CODEC c FROM FORM TO SCHEMA number;" + emits:                                     "FORM is only read",
		"CREATE CODEC c FROM TEXT TO SCHEMA one ENCODE f AS DECIMAL 1;":                          "not an integer",
		"CREATE ENDPOINT e ON v PATH '/' TYPE WEBSOCKETS REQUIRE SIGNATURE HEADER 'x' SECRET k;": "needs TYPE HTTP",
		"CREATE ENDPOINT e ON v PATH '/' TYPE HTTP REQUIRE SIGNATURE HEADER 'a b' SECRET k;":     "must be a token",
		"CREATE ENDPOINT e ON v PATH '/' TYPE HTTP REQUIRE SIGNATURE HEADER 'x' SECRET '../k';":  "must name a file",
	} {
		requireJudged(t, base+text, want)
	}
}
