package json

import (
	"bytes"
	standard "encoding/json"
	"strings"
	"testing"

	"github.com/go-json-experiment/json/jsontext"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/text/jsonpath"
)

func documentField(name string, optional bool) revision.Field {
	field := codectest.Field(name, datatype.KindString, optional)
	field.Document = true
	return field
}

// nestedPlan plans a codec in which a name with $ is a path, and the field rest holds the rest.
func nestedPlan(strict bool, fields ...revision.Field) (*revision.Codec, *revision.Schema) {
	schema := codectest.Schema(fields...)
	plan := codectest.FieldPlan(revision.FieldFormatJson, strict, schema)
	for i, field := range fields {
		wire := &plan.Wire.(*revision.FieldWire).Fields[i]
		if wire.Nested, wire.Rest = field.Name[0] == '$', field.Name == "rest"; field.Document && field.Type.Element == nil {
			wire.Type = revision.WireTypeObject
		}
	}
	return plan, schema
}

func TestPathsAndTheRest(t *testing.T) {
	text := codectest.Scalar(datatype.KindString)
	d, err := NewDecoder(nestedPlan(false,
		codectest.Field("$.order.id", datatype.KindI64, false), codectest.Field(`$.order.items[1]["s k u"]`, datatype.KindString, true),
		revision.Field{Name: "$.order.items[*].n", Type: codectest.Vec(codectest.Scalar(datatype.KindU8)), Nullable: true},
		revision.Field{Name: "$.order.items[*].note", Type: codectest.Vec(text), Nullable: true, Document: true},
		documentField("meta", true), codectest.Field("$.meta.v", datatype.KindF64, true), documentField("rest", false),
	))
	require.NoError(t, err)
	d = d.Another().(*Decoder)
	for payload, want := range map[string][]string{
		`{"order":{"id":1}}`: {"1", "(null)", "(null)", "(null)", "(null)", "(null)", `{"order":{"id":1}}`},
		`{"z": 1.10, "m\u0065ta": {"v": 2, "a b": [ ]},` + "\n" + `"order": {"items": [{"n": 1, "note": null}, {"s k u": "x", "n": 2, "note": { "a": 1 }}, {"n": 3}], "id": 2}}`: {
			"2", "x", "[1,2,3]", `["null","{\"a\":1}","null"]`, `{"v":2,"a b":[]}`, "2",
			`{"z":1.10,"order":{"items":[{"n":1,"note":null},{"s k u":"x","n":2,"note":{"a":1}},{"n":3}],"id":2}}`,
		},
		`{"order":{"id":3,"items":null},"meta":7}`: {"3", "(null)", "(null)", "(null)", "7", "(null)", `{"order":{"id":3,"items":null}}`},
	} {
		for refused, reason := range map[string]string{
			`{"order":{}}`:                                   "required field '$.order.id' is missing",
			`{"order":[1]}`:                                  "required field '$.order.id' is missing",
			`{"order":{"id":"hunter2"}}`:                     "line 1, column 16: field '$.order.id': expected I64",
			`{"order":{"id":null}}`:                          "null is incompatible",
			`{"order":{"id":1,"id":2}}`:                      "field '$.order.id' stands twice",
			`{"order":{"id":1},"order":{}}`:                  "field '$.order' stands twice",
			`{"order":{"id":1,"items":{}}}`:                  "expected VEC",
			`{"order":{"id":1,"items":[{"n":1},{}]}}`:        "required field '$.order.items[*].n[1]' is missing",
			`{"order":{"id":1,"items":[{"n":1},{"n":300}]}}`: "field '$.order.items[*].n[1]': expected U8",
			`{"order":{"id":1,"other":[tru]}}`:               "malformed JSON",
		} {
			require.ErrorContains(t, d.Append([]byte(refused)), reason)
		}
		require.NoError(t, d.Append([]byte(payload)))
		columns, rows := d.Finish()
		require.Equal(t, 1, rows)
		require.Equal(t, want, codectest.Texts(columns, 0))
	}
}

func TestStrictTakesTheMembersThatPathsLeadThrough(t *testing.T) {
	d, err := NewDecoder(nestedPlan(true, codectest.Field("$.a.b", datatype.KindI64, false)))
	require.NoError(t, err)
	require.NoError(t, d.Append([]byte(`{"a":{"b":1,"c":2}}`)))
	require.ErrorContains(t, d.Append([]byte(`{"a":{"b":1},"c":2}`)), "does not declare: 'c'")
}

func TestADeclaredFieldWinsOverTheRest(t *testing.T) {
	d, err := NewDecoder(nestedPlan(false, documentField("body", false), codectest.Field("card", datatype.KindString, true)))
	require.NoError(t, err)
	for _, payload := range []string{`{"body":{"a":1,"c\u0061rd":"4111","b":{"card":2}}}`, `{"body":{"card":"4111"},"card":"x"}`, `{"body":null}`} {
		require.NoError(t, d.Append([]byte(payload)))
	}
	e, err := NewEncoder(nestedPlan(false, documentField("rest", false), codectest.Field("card", datatype.KindString, true)))
	require.NoError(t, err)
	columns, rows := d.Finish()
	written, _, failed := e.Encode(columns, rows, nil)
	require.Equal(t, `{"a":1,"b":{"card":2}}{"card":"x"}`, string(written))
	require.Len(t, failed, 1)
	require.ErrorContains(t, failed[0].Err, "expected a JSON object")
}

func TestDecimalsAndDates(t *testing.T) {
	plan, schema := nestedPlan(true,
		codectest.Field("n", datatype.KindI64, true), codectest.Field("s", datatype.KindU8, true), codectest.Field("d", datatype.KindDatetime, true))
	wire := plan.Wire.(*revision.FieldWire).Fields
	wire[0].Type, wire[1].Type, wire[2].RFC3339 = revision.WireTypeNumber, revision.WireTypeString, false
	plan.Decimals, plan.Dates = []revision.DecimalColumn{{Column: 0, Places: 2}, {Column: 1, Places: 1}}, []uint32{2}
	d, err := NewDecoder(plan, schema)
	require.NoError(t, err)
	e, err := NewEncoder(plan, schema)
	require.NoError(t, err)
	for payload, want := range map[string]string{
		`{"n":12.34,"s":"25.5","d":"2026-03-01"}`: "", `{"n":-0.05,"d":"1969-12-31"}`: "", `{"n":-92233720368547758.08}`: "",
		`{"n":7,"s":"0"}`: `{"n":7.00,"s":"0.0"}`, `{"n":1.2300}`: `{"n":1.23}`, `{"n":15E-1}`: `{"n":1.50}`, `{"n":0e999}`: `{"n":0.00}`,
	} {
		require.NoError(t, d.Append([]byte(payload)))
		columns, rows := d.Finish()
		written, _, _ := e.Encode(columns, rows, nil)
		if want == "" {
			want = payload
		}
		require.Equal(t, want, string(written))
	}
	for _, payload := range []string{
		`{"n":12.345}`, `{"n":92233720368547758.08}`, `{"n":1e30}`, `{"n":"1"}`, `{"n":true}`, `{"s":1}`, `{"s":"25.6"}`, `{"s":"-1"}`, `{"s":""}`, `{"s":"."}`,
		`{"d":"2026-02-30"}`, `{"d":"2026-03-01T00:00:00Z"}`, `{"d":"9999-12-31"}`, `{"d":20260301}`,
	} {
		require.ErrorContains(t, d.Append([]byte(payload)), "expected a", payload)
	}
}

// valueOf returns the value of a text without repeated names, with its numbers as they are written.
func valueOf(text []byte) (value any, valid bool) {
	decoder := standard.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	shallow := bytes.Count(text, []byte("["))+bytes.Count(text, []byte("{")) < 100
	valid = shallow && jsontext.Value(text).IsValid() && decoder.Decode(&value) == nil
	return value, valid
}

func FuzzPathsFindWhatATreeHas(f *testing.F) {
	f.Add(`$.a[1].b`, []byte(` {"a": [0, {"\u0062": 1.50}], "c": "x y\" "} `))
	f.Add(`$[0][0]`, []byte(`[[null],[`))
	f.Add(`$`, []byte(`"a"`))
	f.Fuzz(func(t *testing.T, written string, text []byte) {
		path, fault := jsonpath.Parse(written)
		if fault != nil || path.Every() >= 0 {
			return
		}
		var paths Paths
		var s Scanner
		place := paths.Add(path)
		err := s.Find(&paths, text)
		want, judged := valueOf(text)
		if !judged {
			require.True(t, err != nil || jsontext.Value(text).IsValid(jsontext.AllowDuplicateNames(true)))
			return
		}
		require.NoError(t, err)
		found := true
		for _, step := range path {
			object, _ := want.(map[string]any)
			list, _ := want.([]any)
			if step.Index == jsonpath.Member {
				want, found = object[step.Name]
			} else if want, found = nil, step.Index < len(list); found {
				want = list[step.Index]
			}
		}
		start := s.Start(&place)
		if require.Equal(t, found, start >= 0); found {
			end, _ := s.d.skipValue(start, 1)
			got, _ := valueOf(text[start:end])
			require.Equal(t, want, got)
		}
		var compact bytes.Buffer
		require.NoError(t, standard.Compact(&compact, text))
		document, err := s.AppendDocument(nil, text)
		require.NoError(t, err)
		require.Equal(t, compact.String(), string(document), "every member and digit passes")
	})
}

func FuzzNestedRecordsPassThroughTheRest(f *testing.F) {
	f.Add([]byte(`{"a": [{"b": 1}, 2], "c": {"d": 1e400}}`))
	f.Add([]byte(`{}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		list := revision.Field{Name: "$.a[*].b", Type: codectest.Vec(codectest.Scalar(datatype.KindString)), Nullable: true, Document: true}
		d, err := NewDecoder(nestedPlan(false, documentField("rest", false), documentField("$", false), list))
		require.NoError(t, err)
		if d.Append(text) != nil {
			require.Zero(t, d.Rows())
			return
		}
		columns, _ := d.Finish()
		require.Equal(t, columns[1].ValueStr(0), columns[0].ValueStr(0))
		e, err := NewEncoder(nestedPlan(false, documentField("rest", false)))
		require.NoError(t, err)
		written, _, _ := e.Encode(columns[:1], 1, nil)
		require.Equal(t, columns[1].ValueStr(0), string(written))
	})
}

// patched applies a patch to a tree.
func patched(target, patch any) any {
	changes, is := patch.(map[string]any)
	if !is {
		return patch
	}
	object, is := target.(map[string]any)
	if !is {
		object = map[string]any{}
	}
	for name, change := range changes {
		if object[name] = patched(object[name], change); change == nil {
			delete(object, name)
		}
	}
	return object
}

func FuzzMergeAgreesWithTrees(f *testing.F) {
	f.Add([]byte(`{"z":1,"a":{"b":2,"c":3},"d":[1]}`), []byte(`{"y":{"x":null},"\u0061":{"b":null,"e":4},"d":{"k":1}}`))
	f.Add([]byte(`[1]`), []byte(`null`))
	f.Fuzz(func(t *testing.T, target, patch []byte) {
		var s Scanner
		left, leftFault := s.AppendDocument(nil, target)
		right, rightFault := s.AppendDocument(nil, patch)
		if leftFault != nil || rightFault != nil {
			return
		}
		merged, err := s.AppendMerged(nil, left, right)
		require.NoError(t, err)
		require.True(t, standard.Valid(merged))
		a, knownTarget := valueOf(target)
		b, knownPatch := valueOf(patch)
		if got, known := valueOf(merged); known && knownTarget && knownPatch {
			require.Equal(t, patched(a, b), got)
		}
	})
}

func TestMergeKeepsTheOrderAndIsBounded(t *testing.T) {
	var s Scanner
	merged, err := s.AppendMerged(nil, []byte(`{"z":1,"a":{"b":2},"m":0}`), []byte(`{"y":1,"m":null,"a":{"c":3},"b":2}`))
	require.NoError(t, err)
	require.Equal(t, `{"z":1,"a":{"b":2,"c":3},"y":1,"b":2}`, string(merged))
	_, err = s.AppendMerged(nil, []byte(`{}`), []byte(strings.Repeat(`{"a":`, 200)+"1"+strings.Repeat("}", 200)))
	require.ErrorContains(t, err, "nests deeper")
}
