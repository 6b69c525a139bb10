package mongodb

import (
	"errors"
	"strings"
	"testing"

	"github.com/go-json-experiment/json/jsontext"
	"github.com/stretchr/testify/require"
	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mongodb/mongodbtest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	column = tabletest.Column
	pair   = []revision.Field{column("k", datatype.KindString), column("v", datatype.KindI64)}
)

func open(t *testing.T, server *tabletest.Database, address string, target tabletest.Target) *tabletest.Sink {
	target.Settings = append([]revision.Setting{{Key: "addr", Value: address}, {Key: "database", Value: tabletest.Name}}, target.Settings...)
	subject := tabletest.Subject{Database: server, Opener: Open, Plan: func(target tabletest.Target) revision.Sink {
		return &revision.MongoDBSink{Collection: target.Table, Conflict: target.Conflict, MaxBatch: target.MaxBatch}
	}}
	return subject.Open(t, target)
}

func TestAddressesThatAreRefused(t *testing.T) {
	for address, want := range map[string]string{
		"mongodb+srv://u:private@a.b.example/?retryWrites=true&w=majority&appName=a":    "",
		"mongodb://a:1,b:2/?replicaSet=rs&authMechanism=MONGODB-X509&tls=true":          "",
		"mongodb://a:private==@a.example:10255/?ssl=true&retrywrites=false&appName=@a@": "",
		"mongodb://h/?w=0":                                "confirms nothing",
		"mongodb://h/?tlsCAFile=/private":                 "has a parameter other than",
		"mongodb://h/?tls%43AFile=/private":               "has a parameter other than",
		"mongodb://h/?tlsInsecure=true":                   "has a parameter other than",
		"mongodb://h/?authMechanism=MONGODB-AWS":          "has an authMechanism other than",
		"mongodb://h/?AUTHMECHANISM=mongodb-oidc":         "has an authMechanism other than",
		"mongodb://h/?w=1;tlsCertificateKeyFile=/private": "is no address",
		"mongodb://u:pri?vate@h":                          "is no address",
		"mongodb://u:private/@h":                          "is no address",
		"mongodb://%2Fprivate%2Fmongodb.sock":             "is no address",
	} {
		err := Check(&revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: address}, {Key: "database", Value: "d"}}}, true)
		if want == "" {
			require.NoError(t, err, address)
			continue
		}
		require.ErrorIs(t, err, failure.CodeConnectorSetting, address)
		require.ErrorContains(t, err, want, address)
		require.NotContains(t, err.Error(), "vate")
	}
}

func TestRowsAreWrittenWithoutAllocation(t *testing.T) {
	target := tabletest.Target{Table: "t", Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true}, Columns: append(pair, column("j", datatype.KindJson))}
	opened := open(t, &tabletest.Database{}, "mongodb://127.0.0.1:1", target)
	rows := opened.Rows(`["a","b"]`, `[1,2]`, `["{\"a\":[1,2.5,\"x\"]}","true"]`)
	plan := &revision.MongoDBSink{Conflict: target.Conflict}
	c := &collection{plan: plan, statements: newStatements(plan, target.Columns)}
	require.Zero(t, testing.AllocsPerRun(10, func() {
		if count, _ := c.fill(rows); count != len(rows) {
			t.Fail()
		}
	}))
}

func FuzzJSONBecomesValidBSON(f *testing.F) {
	for _, seed := range []string{`{"a":[1,-2.5e3,"\u00e9",null,{"b":true}]}`, `123456789012345678901234567890`, `{"\u0000":1}`, `[1,`, `{"a"}`, `[}`, `1e999`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var v values
		v.text.WriteString(text)
		v.decoder.Reset(&v.text)
		data, kind, err := v.json(nil)
		if errors.Is(err, errJSON) {
			require.False(t, jsontext.Value(text).IsValid())
		} else if err == nil {
			require.NoError(t, bsoncore.Value{Type: kind, Data: data}.Validate())
		}
	})
}

func TestAgainstMongoDB(t *testing.T) {
	s := mongodbtest.Start(t, "")
	address := s.URL(s.Address)
	sinkOf := func(t *testing.T, name string, conflict *revision.Conflict, columns ...revision.Field) *tabletest.Sink {
		return open(t, s.Database, address, tabletest.Target{Table: name, Conflict: conflict, Columns: columns})
	}
	failOnce := func(t *testing.T, how string) {
		s.Admin(t, `{"configureFailPoint": "failCommand", "mode": {"times": 1}, "data": {"failCommands": ["insert"], `+how+`}}`)
	}

	t.Run("values keep their types", func(t *testing.T) {
		name := s.Collection(t)
		sink := sinkOf(t, name, nil, column("u", datatype.KindU64), column("f", datatype.KindF32), column("t", datatype.KindDatetime),
			column("l", datatype.KindVec, datatype.KindBool), column("j", datatype.KindJson))
		deep := strings.Repeat("[", 300) + strings.Repeat("]", 300)
		require.Equal(t, []string{"", errUnsigned.Error() + " (field 'u')", errDeep.Error() + " (field 'j')", ""}, sink.Reasons(
			`[7,"9223372036854775808",1,null]`, `[1.5,0,0,null]`, `["2026-01-05T09:30:00.123999Z",null,null,null]`, `[[true,false],[],[],null]`,
			`["{\"a\":[1,2.5,\"\\u00e9\",null],\"b\":18446744073709551616}",null,"`+deep+`",null]`))
		require.Equal(t, []string{
			`{"u":7,"f":1.5,"t":{"$date":"2026-01-05T09:30:00.123Z"},"l":[true,false],"j":{"a":[1,2.5,"é",null],"b":{"$numberDecimal":"18446744073709551616"}}}`,
			`{"u":null,"f":null,"t":null,"l":null,"j":null}`,
		}, s.Documents(t, name))
	})
	t.Run("a document may have only its key", func(t *testing.T) {
		name := s.Collection(t)
		conflict := &revision.Conflict{Columns: []string{"k", "v"}, Update: true, Deletes: true}
		sink := sinkOf(t, name, conflict, pair[0], pair[1], column("OR DELETE", datatype.KindBool))
		sink.Store(`["a","a","a","a"]`, `[1,2,2,1]`, `[false,false,false,true]`)
		stored := s.Documents(t, name)
		require.Len(t, stored, 1)
		require.JSONEq(t, `{"k":"a","v":2}`, stored[0])
	})
	t.Run("commands have at most MAX BATCH documents", func(t *testing.T) {
		name := s.Collection(t)
		s.Run(t, `{"profile": 2}`)
		open(t, s.Database, address, tabletest.Target{Table: name, Columns: pair, MaxBatch: 2}).Store(`["a","b","c","d","e"]`, `[1,2,3,4,5]`)
		s.Run(t, `{"profile": 0}`)
		var sizes []int64
		for _, entry := range s.Find(t, "system.profile") {
			if size, is := entry.Lookup("ninserted").AsInt64OK(); is {
				sizes = append(sizes, size)
			}
		}
		require.Equal(t, []int64{2, 2, 1}, sizes)
	})
	t.Run("a refused row fails alone, without its values", func(t *testing.T) {
		name := s.Collection(t, "k")
		s.Run(t, `{"collMod": "`+name+`", "validator": {"v": {"$gte": 0}}}`)
		require.Equal(t, []string{"", "a unique index has its key already (code 11000, index on k)", "the validator refuses it (code 121)", ""},
			sinkOf(t, name, nil, pair...).Reasons(`["a","a","b","c"]`, `[1,2,-3,4]`))
		require.Equal(t, []string{`{"k":"a","v":1}`, `{"k":"c","v":4}`}, s.Documents(t, name))
	})
	t.Run("large rows part the commands", func(t *testing.T) {
		name, large := s.Collection(t), strings.Repeat("x", largestDocument-100)
		outcomes := sinkOf(t, name, nil, pair...).Write(`["`+large+`","`+large+large[:100]+`","`+large+`"]`, `[1,2,3]`)
		require.NoError(t, errors.Join(outcomes[0], outcomes[2]))
		require.ErrorIs(t, outcomes[1], failure.CodeMessageTooLarge)
		require.Len(t, s.Find(t, name), 2)
	})
	t.Run("conflicts", func(t *testing.T) {
		for update, kept := range map[bool]string{true: `{"k":"a","v":3}`, false: `{"k":"a","v":1}`} {
			name := s.Collection(t)
			s.Run(t, `{"insert": "`+name+`", "documents": [{"k": ["a", "z"]}, {"other": 1}]}`)
			sink := sinkOf(t, name, &revision.Conflict{Columns: []string{"k"}, Update: update}, pair...)
			require.Equal(t, []string{"", errNullKey.Error() + " (field 'k')", "", ""}, sink.Reasons(`["a",null,"b","a"]`, `[1,9,2,3]`))
			require.Equal(t, []string{`{"k":["a","z"]}`, `{"other":1}`, kept, `{"k":"b","v":2}`}, s.Documents(t, name))
			notices := sink.Notices.List()
			require.Contains(t, notices[0].Text, "has no unique index")
			if !update {
				require.Equal(t, []string{"skipped rows", "1"}, []string{notices[1].Subject, notices[1].Text})
			}
		}
	})
	t.Run("IF NEWER and OR DELETE mirror a stream of changes", func(t *testing.T) {
		for _, key := range []string{"k", "_id"} {
			name, conflict := s.Collection(t), &revision.Conflict{Columns: []string{key}, Update: true, Newer: "v", Deletes: true}
			sink := sinkOf(t, name, conflict, column(key, datatype.KindString), pair[1], column("text", datatype.KindString), column("OR DELETE", datatype.KindBool))
			stored := func() string {
				return strings.NewReplacer(`"k":"a",`, "", `"k":"b",`, "").Replace(strings.Join(s.Documents(t, name), ""))
			}
			sink.Store(`["a","a","a","a","a"]`, `[null,2,2,1,null]`, `["none","first","$equal","late","null"]`, `[false,null,false,false,false]`)
			require.Equal(t, `{"v":2,"text":"$equal"}`, stored())
			sink.Store(`["a","a","b","c"]`, `[1,null,null,9]`, `["","","b",""]`, `[true,true,false,true]`)
			require.Equal(t, `{"v":2,"text":"$equal"}{"v":null,"text":"b"}`, stored())
			sink.Store(`["b","a","a"]`, `[null,2,1]`, `["","","again"]`, `[true,true,false]`)
			require.Equal(t, `{"v":1,"text":"again"}`, stored())
		}
		name := s.Collection(t, "k")
		sink := sinkOf(t, name, &revision.Conflict{Columns: []string{"k"}, Update: true, Deletes: true}, pair[0], pair[1], column("OR DELETE", datatype.KindBool))
		require.Equal(t, []string{"", "", errNullKey.Error() + " (field 'k')", ""}, sink.Reasons(`["a","b",null,"a"]`, `[2,2,1,1]`, `[false,false,true,true]`))
		require.Equal(t, []string{`{"k":"b","v":2}`}, s.Documents(t, name))
	})
	t.Run("a conflict on another index fails the row", func(t *testing.T) {
		sink := sinkOf(t, s.Collection(t, "k", "v"), &revision.Conflict{Columns: []string{"k"}, Update: true}, pair...)
		require.Equal(t, []string{"", "a unique index has its key already (code 11000, index on v)", ""}, sink.Reasons(`["a","b","c"]`, `[1,1,2]`))
		require.Empty(t, sink.Notices.List())
	})
	t.Run("a repetition stores nothing twice", func(t *testing.T) {
		name := s.Collection(t, "k")
		sink := sinkOf(t, name, nil, pair...)
		rows, outcomes := sink.Rows(`["a","b"]`, `[1,2]`), make([]error, 2)
		failOnce(t, `"writeConcernError": {"code": 64, "errmsg": "private"}`)
		sink.Publish(t.Context(), rows, outcomes)
		require.ErrorContains(t, outcomes[0], "the write concern is not met: code 64")
		require.Len(t, s.Find(t, name), 2)
		sink.Publish(t.Context(), rows, outcomes)
		require.NoError(t, errors.Join(outcomes...))
		require.Len(t, s.Find(t, name), 2)
	})
	t.Run("an unknown code is the row's only if others pass", func(t *testing.T) {
		name := s.Collection(t)
		s.Run(t, `{"createIndexes": "`+name+`", "indexes": [{"key": {"k": "text"}, "name": "words"}]}`)
		sink := sinkOf(t, name, nil, pair[0], column("language", datatype.KindString))
		const blamed = "the server refuses its values and takes others (code 17262)"
		require.ErrorContains(t, sink.Trouble(`["a","b"]`, `["none such","none such"]`), "code 17262")
		require.Equal(t, []string{blamed, blamed, ""}, sink.Reasons(`["a","a","b"]`, `["none such","none such","english"]`))
		require.Equal(t, []string{blamed}, sink.Reasons(`["c"]`, `["none such"]`))
		require.Equal(t, []string{`{"k":"b","language":"english"}`}, s.Documents(t, name))
	})
	t.Run("the search for a faulty row leaves the work of other writers alone", func(t *testing.T) {
		name := s.Collection(t, "k")
		s.Run(t, `{"createIndexes": "`+name+`", "indexes": [{"key": {"k": "text"}, "name": "words"}]}`)
		sink := sinkOf(t, name, &revision.Conflict{Columns: []string{"k"}, Update: true}, pair[0], column("language", datatype.KindString))
		require.Empty(t, sink.Reasons(`["b","a"]`, `["none such","english"]`)[1])
		s.Run(t, `{"update": "`+name+`", "updates": [{"q": {}, "u": {"$set": {"language": "french"}}}]}`)
		require.Contains(t, sink.Reasons(`["b"]`, `["none such"]`)[0], "code 17262")
		require.Equal(t, []string{`{"k":"a","language":"french"}`}, s.Documents(t, name))
		sink.Store(`["c"]`, `["english"]`)
		s.Run(t, `{"delete": "`+name+`", "deletes": [{"q": {}, "limit": 0}]}`)
		require.Contains(t, sink.Reasons(`["b"]`, `["none such"]`)[0], "code 17262")
		require.Empty(t, s.Documents(t, name))
	})
	t.Run("a deletion that serves as a witness deletes nothing", func(t *testing.T) {
		name := s.Collection(t, "k")
		plan := &revision.MongoDBSink{Collection: name, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true, Deletes: true}}
		columns := append(pair, column("OR DELETE", datatype.KindBool))
		c := &collection{plan: plan, statements: newStatements(plan, columns), writeConcern: bsoncore.NewDocumentBuilder().Build(), client: s.Client}
		c.database = tabletest.Name
		s.Run(t, `{"insert": "`+name+`", "documents": [{"k": "a"}]}`)
		require.NoError(t, c.Repeat(t.Context(), &sinkOf(t, name, plan.Conflict, columns...).Rows(`["a"]`, `[1]`, `[true]`)[0]))
		require.Equal(t, []string{`{"k":"a"}`}, s.Documents(t, name))
	})
	t.Run("a row may change its shard key", func(t *testing.T) {
		s := mongodbtest.StartSharded(t)
		name := s.Collection(t)
		s.Admin(t, `{"shardCollection": "shop.`+name+`", "key": {"v": 1}}`)
		conflict := &revision.Conflict{Columns: []string{"k"}, Update: true}
		open(t, s.Database, "mongodb://"+s.Address, tabletest.Target{Table: name, Conflict: conflict, Columns: pair}).Store(`["a","b","a","b","c"]`, `[1,2,3,4,5]`)
		require.ElementsMatch(t, []string{`{"k":"a","v":3}`, `{"k":"b","v":4}`, `{"k":"c","v":5}`}, s.Documents(t, name))
	})
	t.Run("rows that IF NEWER skips are counted", func(t *testing.T) {
		sink := sinkOf(t, s.Collection(t, "k"), &revision.Conflict{Columns: []string{"k"}, Update: true, Newer: "v"}, pair...)
		sink.Store(`["a","a","a","a"]`, `[5,3,6,null]`)
		notices := sink.Notices.List()
		require.Len(t, notices, 1)
		require.Equal(t, []string{"skipped rows", "2"}, []string{notices[0].Subject, notices[0].Text})
	})
	t.Run("rows wait for what is not their fault", func(t *testing.T) {
		name := s.Collection(t)
		require.ErrorContains(t, sinkOf(t, "missing", nil, pair...).Trouble(`["a"]`, `[1]`), "collection 'missing' does not exist")
		require.Empty(t, s.Find(t, "missing"))
		require.ErrorContains(t, sinkOf(t, name, nil, column("a.b", datatype.KindI64)).Trouble(`[1]`), "holds a dot")
		s.Run(t, `{"create": "seen", "viewOn": "`+name+`"}`)
		require.ErrorContains(t, sinkOf(t, "seen", nil, pair...).Trouble(`["a","b"]`, `[1,2]`), "code 166")
		failOnce(t, `"errorCode": 14031`)
		require.ErrorContains(t, sinkOf(t, name, nil, pair...).Trouble(`["a"]`, `[1]`), "code 14031 OutOfDiskSpace")
		wrong := open(t, s.Database, "mongodb://writer:private@"+s.Address, tabletest.Target{Table: name, Columns: pair}).Trouble(`["a"]`, `[1]`)
		require.ErrorContains(t, wrong, "Authentication")
		require.NotContains(t, wrong.Error(), "private")
	})
	t.Run("a silent server confirms nothing", func(t *testing.T) {
		proxy := servertest.NewProxy(t, s.Address)
		sink := open(t, s.Database, s.URL(proxy.Address), tabletest.Target{Table: s.Collection(t), Columns: pair, Settings: []revision.Setting{{Key: "timeout_ms", Value: "2000"}}})
		sink.Store(`["a"]`, `[1]`)
		defer proxy.Freeze()()
		require.ErrorIs(t, sink.Trouble(`["b"]`, `[2]`), failure.CodeUnconfirmed)
	})
	t.Run("the right to insert is enough", func(t *testing.T) {
		name := s.Collection(t)
		s.Run(t, `{"createRole": "adds", "roles": [], "privileges": [{"resource": {"db": "shop", "collection": "`+name+`"}, "actions": ["insert"]}]}`)
		s.Run(t, `{"createUser": "adder", "pwd": "secret", "roles": ["adds"]}`)
		sink := open(t, s.Database, "mongodb://adder:secret@"+s.Address+"/shop?replicaSet=rs0&w=1", tabletest.Target{Table: name, Columns: pair})
		sink.Store(`["a"]`, `[1]`)
		require.Equal(t, connector.NoticeWarning, sink.Notices.List()[0].Kind, "w=1 is weaker than ACK")
	})
}
