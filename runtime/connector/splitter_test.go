package connector

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// split returns the records of a body that arrives step bytes at a time, each behind its line and column.
func split(body string, step int, elements bool) (records []string) {
	s, text := Splitter{Elements: elements}, []byte{}
	for end := false; !end; text = text[s.Discard():] {
		size := min(step, len(body))
		text, body, end = append(text, body[:size]...), body[size:], size == len(body)
		for record, start := s.Next(text, end); record != nil; record, start = s.Next(text, end) {
			records = append(records, fmt.Sprintf("%d:%d %s", start.Lines+1, start.Characters+1, record))
		}
	}
	return records
}

// In the bodies | stands for a line end.
var splitCases = map[string][]string{
	" |\r|":                           nil,
	"[ ]":                             nil,
	"\ufeff{}\r||\ufeff{}":            {"1:1 {}", "3:1 {}"},
	`{"ä":"}\"\\"}{} {}`:              {`1:1 {"ä":"}\"\\"}`, "1:14 {}", "1:17 {}"},
	`[{"a":[1,2]}, null,| {}|]|[{}]`:  {`1:2 {"a":[1,2]}`, "1:15 null", "2:2 {}", "4:2 {}"},
	`{|"a": [|{},|{}|]|}|{}`:          {`1:1 {|"a": [|{},|{}|]|}`, "7:1 {}"},
	`id,{name|1,"x`:                   {"1:1 id,{name", `2:1 1,"x`},
	`{"a":1},"b":{}}|{}`:              {`1:1 {"a":1},"b":{}}`, "2:1 {}"},
	`{"a":|not json|{}`:               {`1:1 {"a":`, "2:1 not json", "3:1 {}"},
	`{"a":|{}`:                        {`1:1 {"a":`, "2:1 {}"},
	`{"a":"x|{}|{"b":[|{}|{}`:         {`1:1 {"a":"x`, "2:1 {}", `3:1 {"b":[`, "4:1 {}", "5:1 {}"},
	`[{"a":1,|{},|{}|]`:               {`1:2 {"a":1,`, "2:1 {}", "3:1 {}"},
	`{| "a": [|  {}|  {}|{| "b": 1|}`: {`1:1 {| "a": [|  {}|  {}`, `5:1 {| "b": 1|}`},
}

func TestRecordsAreFoundHoweverTheBodyArrives(t *testing.T) {
	for body, want := range splitCases {
		for step := 1; step <= len(body); step++ {
			got := split(strings.ReplaceAll(body, "|", "\n"), step, true)
			for i := range got {
				got[i] = strings.ReplaceAll(got[i], "\n", "|")
			}
			require.Equal(t, want, got, "%q in steps of %d", body, step)
		}
	}
}

// Scanning to the end for each of these lines would take hours.
func TestUnclosedRecordsCostLinearTime(t *testing.T) {
	require.Len(t, split(strings.Repeat("{\"a\":\n", 500_000), 1<<30, true), 500_000)
}

func FuzzSplitter(f *testing.F) {
	for body := range splitCases {
		f.Add(strings.ReplaceAll(body, "|", "\n"), uint8(1))
	}
	f.Add("[\n{\n\"a\"\n:\n{}\n,\n\"b\":[\n1,\n[]]},\n2]", uint8(0))
	f.Fuzz(func(t *testing.T, body string, step uint8) {
		whole := split(body, len(body), true)
		require.Equal(t, whole, split(body, int(step)+1, true))
		if json.Valid([]byte(body)) {
			require.Len(t, split(body, int(step)+1, false), 1)
		}
		var elements []json.RawMessage
		if json.Unmarshal([]byte(body), &elements) == nil && elements != nil {
			require.Len(t, whole, len(elements))
			for i, element := range elements {
				require.True(t, strings.HasSuffix(whole[i], " "+string(element)))
			}
		}
	})
}

func TestLogLineIsOneRecord(t *testing.T) {
	for _, line := range []string{"[INFO] started", "[2026-01-01 started"} {
		require.Len(t, split(line+"\n{}\n{}\n", 1, true), 3, line)
	}
}
