package app

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNumbersThatAreRoundedBehindTheSampleAreTold(t *testing.T) {
	late := func(more ...string) []string { return append(flags("--sample", "1", "--where", "id = 2"), more...) }
	told := func(count, line string) []string {
		return []string{"'v' is read as F64, which rounds " + count + " number(s) from line " + line + " on", "--sample", "--type 'v=STRING'"}
	}
	const long, rounded = "id,v / 1,1.5 / 2,12345678901234567.89", `{"id":2,"v":1.2345678901234568e16}`
	const first, odd = `{"id":1,"v":1.5} / `, `{"id":2,"v":9007199254740993}`
	try(t, map[string]trial{
		"to JSON":    {"a.csv", long, late(), 0, rounded, told("1", "3")},
		"to Parquet": {"a.csv", long, late(toParquet...), 0, rounded, told("1", "3")},
		"counted":    {"a.csv", long + " / 3,1.5 / 4,-1234.123456789012345678 / 5,9007199254740993 / 6,9007199254740993.0", late(), 0, rounded, told("4", "3")},
		"corrected":  {"a.csv", long, late("--type", "v=STRING"), 0, `{"id":2,"v":"12345678901234567.89"}`, nil},
		"declared":   {"a.csv", long, late("--type", "v=F64"), 0, rounded, nil},
		"passed":     {"a.json", first + odd, late(), 0, odd, nil},
		"read":       {"a.json", first + `{"id":3, "v" : 9007199254740993}`, late("--set", "w = v"), 0, "", told("1", "2")},
		"a fraction": {"a.csv", long + " / 3,0.00123456789012345678 / 4,0.0012345678901234567", late(), 0, rounded, told("2", "3")},
		"escaped":    {"a.json", `{"id":1,"\u00e9":1.5} / {"id":3,"\u00e9":9007199254740993}`, late("--out-format", "csv"), 0, "id,é", []string{"rounds 1 number(s)"}},
		"nested":     {"a.json", `{"id":1,"a":{"v":1.5}} / {"id":3,"a":{"v":9007199254740993}}`, late("--fields", "a.v"), 0, "", []string{"'a.v' is read as F64, which rounds 1"}},
		"in a list":  {"a.json", `{"id":1,"v":[1.5]} / {"id":3,"v":[2.5, 9007199254740993]}`, late("--out-format", "csv"), 0, "id,v", told("1", "2")},
		"near zero":  {"a.csv", "id,v / 1,1.5 / 2,1e-400 / 3,-1.2345E-0322", late(), 0, `{"id":2,"v":0.0}`, told("2", "3")},
		"sampled":    {"a.csv", "id,v / 1,1.5 / 2,1e-400", flags("--where", "id = 2"), 0, `{"id":2,"v":"1e-400"}`, []string{"line 3 has '1e-400'"}},
		"held": {
			"a.csv", "id,v,n / 1,1.5,1 / 6,5e-324,1 / 7,0e-400,1 / 8,1.25e-300,1 / 3,0.30000000000000004,9007199254740993 / 4,10000000000000000,1 / 5,2.50000000000000000000,1", late(), 0, "", nil,
		},
	})
}

func TestAFlagThatIsGivenTwice(t *testing.T) {
	const rows = "k,v / a,5 / a,20 / b,30"
	try(t, map[string]trial{
		"conditions":      {"a.csv", rows, flags("--where", "k = 'a'", "--where", "v > 10"), 0, `{"k":"a","v":20}`, nil},
		"each as a whole": {"a.csv", rows, flags("--where", "k = 'a' OR v = 7", "--where", "", "--where", "v > 10"), 0, `{"k":"a","v":20}`, nil},
		"another value":   {"a.csv", "k,v / a,5", flags("--out-format", "json", "--out-format", "csv"), 0, "k,v / a,5", []string{"--out-format is given more than once, and only 'csv' counts"}},
		"the same value":  {"a.csv", "k,v / a,5", flags("--out-format", "csv", "--out-format", "csv", "--fields", "k", "--fields", "v"), 0, "k,v / a,5", nil},
	})
	_, errs := newDesk(t, nil).ends(2, "", "test", "--only", "a", "--only", "(")
	require.Contains(t, errs, "--only is given more than once")
}

func TestTicksOfWindowsAreNotTakenForNanosecondsInSilence(t *testing.T) {
	for _, ticks := range []string{"133852968000000000", "638764200000000000"} {
		tells(t, map[string]string{"a.csv": "time,n\n" + ticks + ",1\n"}, "are read as nanoseconds since 1970", "a.csv", "--window", "1d")
	}
}

func TestANumberAmongQuotedOnesIsNotOdd(t *testing.T) {
	const values = `{"v":"5"} / {"v":70} / {"v":"9"}`
	try(t, map[string]trial{
		"all numbers": {"a.json", values, flags("--where", "v > 10"), 0, `{"v":70}`, nil},
		"and a word":  {"a.json", values + ` / {"v":"x"}`, flags("--where", "v > 10"), 1, `{"v":70}`, []string{"line 4 has 'x'"}},
	})
}
