package script_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/script"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/method"
	"nervix/generated/model"
	"nervix/generated/revision"
)

const entry = "fn f(a: i64) -> i64 { a }\n"

// declared returns the function f(a I64) RETURNS I64.
func declared(code string) *model.UDF {
	i64 := datatype.Type{Kind: datatype.KindI64}
	return &model.UDF{Name: "f", Arguments: []model.UDFArgument{{Name: "a", Type: i64}}, Returns: i64, Code: code}
}

const helpers = entry + `
// A comment.
const LIMIT: u64 = 2 + 1;
const PRIMES: List[u64] = [2, LIMIT, 5];
fn factorial(n: u64) -> u64 { if n == 0 { return 1; } n * factorial(n - 1) }
fn second(list: List[i32]) -> i32? { Some(list.get(1)? + list.get(0)?) }
fn flat(nested: Option[i32?]) -> i32 {
    match nested {
        None => { return -2; }
        Some(inner) => match inner { Some(n) if n > 9 => 9, Some(n) => n, _ => -1 },
    }
}
fn add(list: List[i32], n: i32) { list.push(n); }
fn noted(list: List[i32]) -> bool { list.push(0); true }
fn find(list: List[String], wanted: String) -> u64? {
    let i = 0;
    for text in list {
        while true { if text == wanted { return Some(i); } else { i += 1; if true { return find_rest(list, wanted, i); } } }
    }
    Option.None
}
fn find_rest(list: List[String], wanted: String, i: u64) -> u64? { if list.get(i)? == wanted { Option.Some(i) } else { find_rest(list, wanted, i + 1) } }
fn early(list: List[i32]) -> i32 { add(list, { if list.is_empty() { return 7; } 1 }); 8 }
`

// facts are true.
var facts = []string{
	`1 + 2 * 3 - 8 / 2 % 3 == 6`, `(1 + 2) * 3 == 9`, `-7 / 2 == -3 && -7 % 2 == -1`, `- -3 == 3`, `!false && !(1 > 2)`, `true || false && false`,
	`0xFF == 255 && 1_000 == 1000 && 010 == 10`, `10. == 10.0 && 5e-3 == 0.005 && 1.5f32 == 1.5 && 2f64 == 2.0`,
	`255u8 + 1 == 0`, `0u16 - 1 == 65535`, `127i8 + 1 == -128`, `-128i8 / -1 == -128`, `16i8 * 16 == 0`, `2147483647 + 1 < 0`, `65535u32 * 65537 + 1 == 0`,
	`18446744073709551615u64 > 1 && 18446744073709551615u64 / 2 == 9223372036854775807`, `-9223372036854775808i64 - 1 > 0`, `{ let n = -128i8; -n == n }`,
	`1 <= 1 && 1 >= 1 && !(1 < 1) && !(1 > 1) && 1 != 2 && -1 < 0 && !(2 <= 1) && !(1 >= 2)`, `1.0 <= 1.0 && 1.0 >= 1.0 && 1.0 < 2.0 && 2.0 > 1.0`,
	`0.1 + 0.2 != 0.3 && 0.1f32 + 0.2 == 0.3`, `7.5 % 2.0 == 1.5 && 3.0 * 0.5 - 1.0 == 0.5 && -(1.5) < 0.0`, `0.0 / 0.0 != 0.0 / 0.0 && 0.0 == -0.0`,
	`'a' < 'b' && '\n' == '\x0a' && 'é' == '\u{e9}' && '\'' != '"'`, `"a\t\"\\\0\r".bytes().list() == [97, 9, 34, 92, 0, 13]`,
	`"a" + "b" == "ab" && "" + "" == ""`, `[1] + [2, 3] == [1, 2, 3] && [1] != [1, 1] && [[1], []] == [[1], []]`,
	`Some(1) == Some(1) && Some(0) != None && Some("") != None && Some([1]) != None`, `{ let n: i32?? = Some(None); n != None && n == Some(None) }`,
	`f"{1 + 1} {{x}} {"a" + f"{'b'}"}{true} {1.0} {0.1f32} {-3}" == "2 {x} abtrue 1 0.1 -3"`, `f"" == ""`,
	`LIMIT == 3 && PRIMES.len() == 3 && PRIMES.contains(5)`, `factorial(20) == 2432902008176640000`,
	`second([1, 2]) == Some(3) && second([1]) == None`, `[flat(None), flat(Some(None)), flat(Some(Some(4))), flat(Some(Some(40)))] == [-2, -1, 4, 9]`,
	`{ let a = List.new(); let b = a; add(b, 4); a == [4] }`, `{ let a = []; false && noted(a); true || noted(a); true && noted(a); a.len() == 1 }`,
	`find(["a", "b", "c"], "c") == Some(2) && find(["a"], "a") == Some(0) && find(["a"], "x") == None`, `{ let a = []; early(a) == 7 && a.is_empty() && early([1]) == 8 }`,
	`{ let i = 0; while i < "abc".bytes().len() { i += 1; } i - 4 > 0 }`, `{ let n = 100; n -= 1; n *= 2; n /= 3; n %= 50; n == 16 }`,
	`{ let x = 1; { let x = 2; x = 3; } let y = x; let x = "s"; y == 1 && x == "s" }`, `{ let sum = 0; for n in [1, 2, 3] { sum = sum + n } sum == 6 }`,
	`(if 1 > 2 { "a" } else if 2 > 1 { "b" } else { "c" }) == "b"`,

	`"hello".contains("ell") && !"hello".contains("x") && "hello".starts_with("he") && !"hello".starts_with("lo") && "hello".ends_with("lo") && !"hello".ends_with("he")`,
	`" a\u{a0}".trim() == "a" && " a ".trim_start() == "a " && " a ".trim_end() == " a"`,
	`"aB".to_lowercase() == "ab" && "aB".to_uppercase() == "AB" && "Straße".to_uppercase() == "STRASSE" && "ΟΔΟΣ".to_lowercase() == "οδος"`,
	`"aXbX".replace("X", "--") == "a--b--" && "ab".replace("", "-") == "-a-b-"`, `"ab".repeat(2) == "abab" && "".repeat(18446744073709551615) == ""`,
	`"a,,b".split(",") == ["a", "", "b"] && "".split(",") == [""] && "aé".split("") == ["", "a", "é", ""]`, `"a".append("b").to_string() == "ab"`,
	`"ab".strip_prefix("a") == Some("b") && "ab".strip_prefix("b") == None && "ab".strip_suffix("ab") == Some("") && "ab".strip_suffix("a") == None`,
	`"aé".bytes().len() == 3 && "aé".bytes().get(1) == Some('é') && "aé".bytes().get(2) == None && "aé".bytes().get(3) == None`,
	`"aéb".bytes().slice(1, 3) == Some("é") && "aéb".bytes().slice(1, 2) == None && "ab".bytes().slice(2, 2) == Some("") && "ab".bytes().slice(1, 0) == None && "ab".bytes().slice(0, 3) == None`,
	`"aéb".chars().len() == 3 && "aé".chars().list() == ['a', 'é'] && "aéb".chars().get(2) == Some('b') && "aéb".chars().get(3) == None`,
	`"aéb".chars().slice(1, 3) == Some("éb") && "aéb".chars().slice(1, 4) == None && "a".chars().slice(5, 5) == None`,
	`["a", "b"].join(", ") == "a, b" && List.new().join("x") == "" && [1].concat([2]).get(1) == Some(2) && ![0.0 / 0.0].contains(0.0 / 0.0)`,
	`{ let none: i32? = None; [none].get(0) == Some(None) && [none].get(1) == None }`,
	`18446744073709551615u64.to_string() == "18446744073709551615" && (-1i8).to_string() == "-1" && (1.0 / 0.0).to_string() == "inf" && 'é'.to_string() + false.to_string() == "éfalse"`,
	`(-1.5).abs() == 1.5 && 1.2.ceil() == 2.0 && (-1.2).floor() == -2.0 && 2.5.round() == 3.0 && (-2.5).round() == -3.0 && 2f32.sqrt() == 1.4142135 && 2.0.pow(10.0) == 1024.0`,
	`(0.0 / 0.0).is_nan() && !1.0.is_nan() && 1.0.is_finite() && !(0.0 / 0.0).is_finite() && (-1.0 / 0.0).is_infinite() && !1.0.is_infinite()`,
	`{ let b = ColumnBuilder.bool(0); b.push(true); b.push_null(); let c = when_s(b.finish().not(), "x").otherwise_s("y"); c.len() == 2 && c.get(0) == Some("y") && b.finish().len() == 0 }`,
}

func TestLanguage(t *testing.T) {
	for _, fact := range facts {
		require.Empty(t, script.Check(declared(helpers+"test it { if "+fact+" { accept } else { reject } }")), fact)
		faults := script.Check(declared(helpers + "test it { if !(" + fact + ") { accept; } reject; }"))
		require.Len(t, faults, 1, fact)
		require.EqualError(t, faults[0], "Roto test block failed: 'it' rejects", fact)
	}
}

func TestEveryMethodIsTested(t *testing.T) {
	used := map[method.ID]bool{}
	note := func(m *model.UDF) {
		compiled, faults := script.Compile(m)
		require.Empty(t, faults)
		for _, node := range compiled.Nodes {
			if node.Operation == revision.ScriptOperationMethod {
				used[method.ID(node.Bits)] = true
			}
		}
	}
	note(declared(helpers + "test it { [" + strings.Join(facts, ", ") + "]; accept }"))
	for _, c := range columnCases() {
		note(c.function())
	}
	for _, m := range method.All {
		require.True(t, used[m.ID] || m.Volatile, "%v", m) // TestVolatileFunctions has the rest
	}
}

// mistakes have their place between « and », and a part of their message and hint.
var mistakes = [][2]string{
	{`«no» code at all`, `unexpected "no", expected fn, const or test`},
	{`fn f(a: i64) -> i64 { «a»`, `the code ends, expected ';' or '}'`},
	{"fn f(a: i64) -> i64 {\n let b = 1\n «b» }", `expected ';' or '}'`},
	{`fn f(a: i64) -> i64 { «"»a }`, `the quotes are not closed`},
	{`fn f(a: i64) -> i64 { "«\»q"; a }`, `this is no escape`},
	{`fn f(a: i64) -> i64 { «'a»b'; a }`, `single quotes hold one character`},
	{`fn f(a: i64) -> i64 { «1x» }`, `this is no number`},
	{`fn f(a: i64) -> i64 { a «&» 1 }`, `unexpected '&'`},
	{`fn f(a: i64) -> i64 { 1 < a «<» 3; a }`, `comparisons do not chain`},
	{`fn f(a: i64) -> i64 { «1» = 2; a }`, `only a variable can be assigned`},
	{`fn f(a: i64) -> i64 { let «__nervix_a» = 1; a }`, `reserved`},
	{`«record» R { a: i64 }`, `'record' is outside of the subset of Roto that runs here (a WASM processor`},
	{`«filtermap» f() {}`, `'filtermap' is outside`},
	{`«import» a.b;`, `'import' is outside`},
	{`fn f(a: i64) -> «Result»[i64, i64] { a }`, `'Result' is outside`},
	{`fn f(a: «IpAddr») -> i64 { 1 }`, `'IpAddr' is outside`},
	{`fn f(a: i64) -> i64 { «print»("a"); a }`, `'print' is outside`},
	{`fn f(a: i64) -> i64 { let r = «{» x: 1 }; a }`, `a record is outside`},
	{`fn «g»(a: i64) -> i64 { a }`, `there is no function 'f' (write fn f(a: i64) -> i64 for one row, or fn f(a: I64Column) -> I64Column for all rows at once)`},
	{`fn «f»(a: I64Column) -> i64 { 1 }`, `does not match ARGS and RETURNS`},
	{`fn «f»(a: i64) -> i64? { None }`, `does not match ARGS and RETURNS`},
	{entry + `fn «f»() {}`, `the name 'f' is taken`},
	{entry + `fn g(x: u8, «x»: u8) {}`, `the name 'x' is taken`},
	{`fn f(a: «I64») -> i64 { a }`, `unknown type 'I64' (did you mean 'i64'?)`},
	{entry + `fn g(x: «List») {}`, `List needs the type of its content`},
	{`fn f(a: i64) -> i64 { let total = a; «totl» }`, `unknown variable 'totl' (did you mean 'total'?)`},
	{`fn f(a: i64) -> i64 { { let b = a; } «b» }`, `unknown variable 'b'`},
	{`fn f(a: i64) -> i64 { «b» = 1; a }`, `'b' is no variable`},
	{`fn f(a: i64) -> i64 { «1.5» }`, `expected i64, found {float}`},
	{`fn f(a: i64) -> i64 { a; «}»`, `expected i64, found ()`},
	{`fn f(a: i64) -> i64 { «if a > 0 { return 1; }» }`, `expected i64, found ()`},
	{`fn f(a: i64) -> i64 { a + «"a".bytes().len()» }`, `expected i64, found u64`},
	{`fn f(a: i64) -> i64 { let n = «300»; let b: u8 = n; a }`, `the number does not fit u8`},
	{`fn f(a: i64) -> i64 { let n = «3000000000»; a }`, `the number does not fit i32`},
	{`fn f(a: i64) -> i64 { let n = 1u8; «-»n; a }`, `operator - is not defined for u8`},
	{`fn f(a: i64) -> i64 { "a" «<» "b"; a }`, `operator < is not defined for String`},
	{`fn f(a: I64Column) -> I64Column { a «+» 1 }`, `operator + is not defined for I64Column (a column has methods`},
	{`fn f(a: I64Column) -> I64Column { [a] «==» [a]; a }`, `operator == is not defined for List[I64Column]`},
	{`fn f(a: I64Column) -> I64Column { [a].«contains»(a); a }`, `cannot be compared`},
	{`fn f(a: I64Column) -> I64Column { a.«adds»(1) }`, `I64Column has no method 'adds' (did you mean 'add`},
	{`fn f(a: I64Column) -> I64Column { a.add(«1») }`, `expected I64Column, found {integer}`},
	{`fn f(a: i64) -> i64 { «f»(a, a) }`, `the number of arguments of f() is 1, not 2`},
	{`fn f(a: i64) -> i64 { «if» a > 0 { 1 } a }`, `an if with a value needs an else`},
	{`fn f(a: i64) -> i64 { «match» Some(a) { Some(n) if n > 0 => n, None => 0 } }`, `both Some and None`},
	{`fn f(a: i64) -> i64 { match «a» { _ => 0 } }`, `expected _?, found i64`},
	{`fn f(a: i64) -> i64 { Some(a)«?» }`, `? needs a function that returns an option`},
	{`fn f(a: i64) -> i64 { let l = []; l.push(«l»); a }`, `expected _, found List[_]`},
	{`fn f(a: i64) -> i64 { for x in [] { «x».len(); } a }`, `the type of this value is not known here`},
	{`fn f(a: i64) -> i64 { f"{«[1]»}"; a }`, `List[i32] cannot stand in a text`},
	{`fn f(a: i64) -> i64 { «accept» }`, `accept can stand only in a test`},
	{entry + `const A: u8 = «B»; const B: u8 = 1;`, `only those above it`},
	{entry + `test «t» { if true { accept } }`, `must end in accept or reject`},
	{`fn f(a: i64) -> i64 { «now»(); a }`, `now() requires VOLATILE`},
	{entry + "test «t» {\n 1 / 0; accept }", `'t' fails in line 3 of the code: division by zero`},
	{entry + `fn g() { g() } test «t» { g(); accept }`, `its calls nest deeper than 200 levels`},
	{entry + `test «t» { let s = "ab"; while true { s = s + s; } accept }`, `a text is larger than 16 MiB`},
	{entry + `test «t» { let s = "a".repeat(9999999); while true { s.contains("b"); } accept }`, `it needs more than 268435456 steps`},
	{entry + `test «t» { let s = "a".repeat(16000000); s.bytes().list(); accept }`, `larger than 256 MiB together`},
	{entry + `test «t» { let b = ColumnBuilder.bool(1); b.push(true); b.finish().or(b.finish()); accept }`, `two columns have different lengths`},
}

func unmarked(code string) string { return strings.NewReplacer("«", "", "»", "").Replace(code) }

func TestMistakesHaveTheirPlace(t *testing.T) {
	for _, c := range mistakes {
		faults := script.Check(declared(unmarked(c[0])))
		require.Len(t, faults, 1, c[0])
		require.Contains(t, faults[0].Message()+" ("+faults[0].Hint()+")", c[1], c[0])
		require.Equal(t, fmt.Sprintf("code[%d:%d]", strings.Index(c[0], "«"), strings.Index(c[0], "»")-len("«")), faults[0].Where().Path, c[0])
	}
}

func TestEachFunctionReportsItsMistake(t *testing.T) {
	var lines []int
	for _, fault := range script.Check(declared(entry + "fn g() { x }\nfn h() {}\nfn i() {\n x }")) {
		lines = append(lines, fault.(*failure.FaultyScript).Line)
	}
	require.Equal(t, []int{2, 5}, lines)
}

func TestCodeOfAnyShapeIsBounded(t *testing.T) {
	chains := "a"
	for range 20 {
		chains = "(" + chains + strings.Repeat("+a", 400) + ")"
	}
	for body, reason := range map[string]string{
		strings.Repeat("(", 60000):                     "nests deeper than 500",
		strings.Repeat("{", 60000):                     "nests deeper than 500",
		strings.Repeat("-", 60000):                     "nests deeper than 500",
		strings.Repeat(`f"{`, 20000):                   "nests deeper than 500",
		strings.Repeat("match a {_ => ", 4000):         "nests deeper than 500",
		strings.Repeat("if true {a} else ", 3000):      "nests deeper than 500",
		"a" + strings.Repeat("+a", 30000):              "nests deeper than 500",
		"let b: u8" + strings.Repeat("?", 60000):       "nests deeper than 500",
		chains:                                         "nests too deep",
		"[" + strings.Repeat("a,", 31000) + "]; a":     "more than 30000 operations",
		strings.Repeat("let a = [a];", 5000) + "a + 1": "type of this value nests deeper than 500",
		strings.Repeat("let a = [a];", 400) + "a + 1":  "expected List[List[",
	} {
		faults := script.Check(declared("fn f(a: i64) -> i64 {" + body + "}"))
		require.Len(t, faults, 1, reason)
		require.ErrorContains(t, faults[0], reason)
		require.Less(t, len(faults[0].Error()), 200)
	}
}

// Any text gives mistakes with a place in it, or a script that runs to a result or a failure of its own.
func FuzzScript(f *testing.F) {
	for _, fact := range facts {
		f.Add(entry + "test it { " + fact + "; accept }")
	}
	for _, c := range mistakes {
		if !strings.Contains(c[0], "repeat(") {
			f.Add(unmarked(c[0]))
		}
	}
	f.Add(helpers)
	for _, rows := range []string{"", "b.push(true); b.push_null();"} {
		f.Add(entry + `fn c() -> BoolColumn { let b = ColumnBuilder.bool(0); ` + rows + ` b.finish() }
			test it { let s = when_s(c().or(c()), " a").otherwise_s(""); reject_where_s(s.contains_s("a").and(c()), "no");
			coalesce(c().not().select(s, s.trim()), s.regexp_replace("a*", "$0b")).get(0); accept }
			test none { rand_f64().div_s(0.0).max(); uuid_v4().trim().regexp_replace("", "a"); accept }`)
	}
	f.Add(`fn f(a: I64Column) -> I64Column { reject_where_s(a.lt_s(0).not(), when_s(a.gt(a), "a").otherwise_s("b").trim().len().to_string()); a.div(a) }`)
	f.Fuzz(func(t *testing.T, code string) {
		m := declared(code)
		m.Volatile = true
		for _, fault := range script.Check(m) {
			var start, end int
			_, err := fmt.Sscanf(fault.Where().Path, "code[%d:%d]", &start, &end)
			require.NoError(t, err)
			require.True(t, 0 <= start && start <= end && end <= len(code), fault.Where().Path)
			require.NotContains(t, fault.Error(), "cannot run")
		}
		if _, faults := script.Compile(m); faults == nil {
			if _, _, err := (call{m: m, columns: [][]any{{int64(0), nil, int64(-3)}}}).run(t); err != nil {
				require.ErrorIs(t, err, failure.CodeScriptFailed)
			}
		}
	})
}
