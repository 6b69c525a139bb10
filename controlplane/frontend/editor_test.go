package frontend_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/document"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// decoded reads the document of a completed result, which must have no field that its type lacks.
func decoded[D any](t *testing.T, result *client.Result) (d D) {
	t.Helper()
	require.NoError(t, result.Err())
	decoder := json.NewDecoder(strings.NewReader(result.Document))
	decoder.DisallowUnknownFields()
	require.NoError(t, decoder.Decode(&d))
	return d
}

// editor is a session as the console has it.
type editor struct{ *sessiontest.Socket }

// editors returns sessions of the superuser and of ann, and one of each for editing.
func editors(t *testing.T, grants ...string) (admin, ann *client.Client, admins, anns editor) {
	t.Helper()
	server := start(t)
	admin, ann = withAnn(t, server, grants...)
	web := server.ListenWeb(t, session.Web{})
	admins, anns = editor{web.Dial(t, "", nil)}, editor{web.Dial(t, "", nil)}
	require.IsType(t, &wire.Welcome{}, admins.Login("admin", "pw"))
	require.IsType(t, &wire.Welcome{}, anns.Login("ann", "p"))
	return admin, ann, admins, anns
}

func (e editor) plan(text string) *client.Result {
	return &client.Result{Result: *e.Ask(&wire.Plan{Text: text, Domain: "d"}).(*wire.Result)}
}

func (e editor) edit(message string) []string {
	return e.Ask(&wire.Edit{Message: message, Domain: "d"}).(*wire.Edited).Messages
}

func textOf(t *testing.T, c *client.Client) string {
	t.Helper()
	return strings.Join(must(t, c, "SHOW CREATE DOMAIN d;").Lines, "\n")
}

// diagnosed opens a document in the language server of a session, and returns the codes of its diagnostics.
func diagnosed(t *testing.T, e editor, uri, text string) (codes []string) {
	t.Helper()
	answers := e.edit(`{"jsonrpc":"2.0","id":1,"method":"initialize","params":{}}`)
	require.Contains(t, answers[0], `"capabilities"`)
	params, _ := json.Marshal(map[string]any{"textDocument": map[string]any{"uri": uri, "version": 1, "text": text}})
	answers = e.edit(`{"jsonrpc":"2.0","method":"textDocument/didOpen","params":` + string(params) + `}`)
	require.Len(t, answers, 1)
	var published struct {
		Params struct{ Diagnostics []struct{ Code string } }
	}
	require.NoError(t, json.Unmarshal([]byte(answers[0]), &published))
	for _, d := range published.Params.Diagnostics {
		codes = append(codes, d.Code)
	}
	return codes
}

const secretClient = `CREATE CLIENT broker TYPE KAFKA CONFIG {'bootstrap.servers' = 'k:9092', 'security.protocol' = 'SASL_SSL', 'sasl.mechanism' = 'PLAIN',
'sasl.username' = 'u', 'sasl.password' = 'hunter2'};`

func TestAPlanIsWhatItsStatementsDo(t *testing.T) {
	admin, _, admins, _ := editors(t)
	upload(t, admin)
	must(t, admin, "START;")
	text := textOf(t, admin)
	same := decoded[document.Plan](t, admins.plan(text))
	require.Empty(t, same.Statements)
	require.Equal(t, fmt.Sprintf("%x", sha256.Sum256([]byte(text))), same.Base)
	live := decoded[document.Graph](t, must(t, admin, "SHOW GRAPH FORMAT JSON;"))
	require.Equal(t, live.Revision, same.Revision)
	require.Equal(t, live.Edges, same.Graph.Edges)

	const added = "CREATE JUNCTION late FROM r INTO fresh INHERIT ALL;"
	text = "// é\n" + added + "\n" + strings.Replace(text, "MAX TIME 1m", "MAX TIME 2m", 1)
	plan := decoded[document.Plan](t, admins.plan(text))
	require.Equal(t, same.Base, plan.Base)
	require.Equal(t, "Running", plan.Graph.Status)
	require.Len(t, plan.Graph.Parts, len(live.Parts)+2)
	for _, made := range []document.Key{{Kind: "junction", Name: "late"}, {Kind: "relay", Name: "fresh"}} {
		require.Contains(t, plan.Places, document.Place{Key: made, Span: document.Span{Start: 6, End: 6 + len(added) - len(";"), Line: 2}})
	}
	for _, part := range plan.Graph.Parts {
		require.True(t, slices.ContainsFunc(plan.Places, func(p document.Place) bool { return p.Key == part.Key }), part.Key)
	}
	require.Equal(t, live, decoded[document.Graph](t, must(t, admin, "SHOW GRAPH;")), "planning changes nothing")

	must(t, admin, "BEGIN;"+strings.Join(plan.Statements, "\n"))
	require.Equal(t, plan.Difference.Level, decoded[document.Transaction](t, must(t, admin, "DESCRIBE TRANSACTION FORMAT JSON;")).Report.Level)
	must(t, admin, "COMMIT;")
	after := decoded[document.Plan](t, admins.plan(text))
	require.Empty(t, after.Difference.Changes)
	require.NotEqual(t, plan.Base, after.Base)
	require.Equal(t, plan.Graph.Edges, decoded[document.Graph](t, must(t, admin, "SHOW GRAPH;")).Edges)
}

func TestTheTextOfAPlanIsKeptForThoseWhoSeeItsValues(t *testing.T) {
	admin, ann, admins, anns := editors(t, "READ ON DOMAIN d")
	shown := func(c *client.Client) document.DomainText {
		return decoded[document.DomainText](t, must(t, c, "SHOW TEXT FORMAT JSON;"))
	}
	text := "-- the former one was hunter1\n" + secretClient + "\nCREATE RELAY rows (id I64);"
	plan := decoded[document.Plan](t, admins.plan(text))
	check(t, admin, plan.Keep, failure.CodeTextNotKept)
	must(t, admin, "BEGIN;"+strings.Join(plan.Statements, "\n")+"COMMIT;")
	must(t, admin, plan.Keep)
	require.Equal(t, document.DomainText{Domain: "d", Text: text, Applied: true}, shown(admin))
	require.Empty(t, decoded[document.Plan](t, admins.plan(text)).Keep)

	withheld := shown(ann)
	require.True(t, withheld.Withheld && !withheld.Applied)
	require.NotContains(t, withheld.Text, "hunter")
	asReader := decoded[document.Plan](t, anns.plan(withheld.Text))
	require.Empty(t, asReader.Difference.Changes)
	require.Empty(t, asReader.Keep)

	comment := decoded[document.Plan](t, admins.plan(text+" -- new"))
	require.Empty(t, comment.Difference.Changes)
	must(t, admin, comment.Keep)
	require.Equal(t, text+" -- new", shown(admin).Text)
	require.Equal(t, comment.Revision, decoded[document.Graph](t, must(t, admin, "SHOW GRAPH;")).Revision)

	must(t, admin, "ALTER RELAY rows SET CAPACITY 2;")
	require.False(t, shown(admin).Applied)
	require.Contains(t, shown(admin).Text, "\nCREATE RELAY rows (id I64) CAPACITY 2;\n")
	must(t, admin, "ALTER RELAY rows SET CAPACITY 1;")
	require.True(t, shown(admin).Applied)

	must(t, admin, "DROP CLIENT broker;")
	must(t, admin, secretClient)
	require.False(t, shown(admin).Applied, "the text went with the values that it held")
	check(t, admin, "ALTER DOMAIN SET TEXT $$"+text+"--"+strings.Repeat("x", 256<<10)+"$$;", failure.CodeTextNotKept)
}

func TestAPlanOfANewDomainCreatesItFirst(t *testing.T) {
	admin, _, admins, _ := editors(t)
	must(t, admin, "DROP DOMAIN d;")
	plan := decoded[document.Plan](t, admins.plan("CREATE DOMAIN d; CREATE SCHEMA s (a I64); START;"))
	require.Len(t, plan.Preparations, 1)
	require.Contains(t, plan.Preparations[0], "DOMAIN d")
	require.Equal(t, document.List[string]{"CREATE SCHEMA s (a I64);", "START;"}, plan.Statements)
	require.Zero(t, plan.Revision)
}

func TestAPlanRefusesWhatAServerCannotDo(t *testing.T) {
	_, _, admins, anns := editors(t, "READ ON DOMAIN foreign")
	files := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(files, "a"), nil, 0o600))
	for _, directory := range []string{files, files + "/absent"} {
		err := admins.plan("CREATE RESOURCE files; UPLOAD RESOURCE files VERSION '" + directory + "';").Err()
		require.ErrorContains(t, err, "a server reads no files of its clients")
	}
	require.ErrorIs(t, admins.plan(strings.Repeat(" ", 1<<20+1)).Err(), failure.CodeDraftTooLarge)
	require.ErrorIs(t, anns.plan("CREATE SCHEMA s (a I64);").Err(), failure.CodePermissionDenied)
	const text = "CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA t UNBRANCHED;"
	mistake := admins.plan(text).Failures[0]
	require.Equal(t, "t", text[mistake.SpanStart:mistake.SpanEnd])
}

func TestAReaderLearnsNoSettingByPlanning(t *testing.T) {
	admin, ann, admins, anns := editors(t, "READ ON DOMAIN d")
	must(t, admin, secretClient)
	text := textOf(t, ann)
	same := anns.plan(text)
	require.Empty(t, decoded[document.Plan](t, same).Difference.Changes)
	require.Empty(t, decoded[document.Plan](t, same).Warnings)
	require.Empty(t, diagnosed(t, anns, "d.nspl", text))
	guess := func(password string) string {
		answer := anns.plan(strings.Replace(text, "'sasl.password' = '<masked>'", "'sasl.password' = '"+password+"'", 1))
		require.Len(t, decoded[document.Plan](t, answer).Difference.Changes, 1)
		return strings.ReplaceAll(answer.Document, password, "guess")
	}
	require.Equal(t, guess("hunter1"), guess("hunter2"))
	require.NotContains(t, same.Document+guess("x1x")+must(t, ann, "SHOW GRAPH;").Document, "k:9092")

	base := decoded[document.Plan](t, same).Base
	must(t, admin, strings.NewReplacer("CREATE", "CREATE OR REPLACE", "hunter2", "hunter3").Replace(secretClient))
	require.Equal(t, base, decoded[document.Plan](t, anns.plan(text)).Base, "the digest would let guesses be tested")
	kept := decoded[document.Plan](t, admins.plan(strings.Replace(text, "'sasl.username' = '<masked>'", "'sasl.username' = 'v'", 1)))
	require.Contains(t, kept.Statements[0], "hunter3", "a mask stands for the present value")
}

func TestAMaskedSettingIsNoMistake(t *testing.T) {
	admin, ann, _, anns := editors(t, "READ ON DOMAIN d")
	must(t, admin, `BEGIN; CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:1', 'timeout_ms' = '500'};
CREATE EMITTER posted FROM r TO HTTP web PATH '/' ENCODE JSON;
CREATE CLIENT broker TYPE MQTT CONFIG {'addr' = 'mqtt://127.0.0.1:1', 'client_id' = 'c{{instance}}'};
CREATE INGESTOR heard FROM MQTT broker TOPIC 't' INSTANCES 2 DECODE JSON (n I64) INTO told; COMMIT;`)
	text := textOf(t, ann)
	require.Empty(t, diagnosed(t, anns, "d.nspl", text))
	require.Empty(t, decoded[document.Plan](t, anns.plan(text)).Difference.Changes)
}

func TestASessionEditsOneDocument(t *testing.T) {
	admin, _, admins, anns := editors(t)
	const bound = "CREATE SCHEMA s (a I64); CREATE CLIENT c TYPE ZEROMQ MOUNT files VERSION 1 CONFIG {};"
	require.Equal(t, []string{"resource_without_version"}, diagnosed(t, admins, "a.nspl", bound))
	upload(t, admin)
	require.Empty(t, diagnosed(t, admins, "b.nspl", bound))
	require.Equal(t, []string{"unknown_resource"}, diagnosed(t, anns, "b.nspl", bound), "only readers learn of resources")

	answers := admins.edit(`{"id":2,"method":"textDocument/documentSymbol","params":{"textDocument":{"uri":"a.nspl"}}}`)
	require.Contains(t, answers[0], "an open document is needed")
	answers = admins.edit(`no JSON`)
	require.Contains(t, answers[0], "-32700")
	require.Equal(t, []string{"draft_too_large"}, diagnosed(t, admins, "a.nspl", strings.Repeat(" ", 1<<20+1)))
}
