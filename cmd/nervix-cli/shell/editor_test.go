package shell

import (
	"regexp"
	"strings"
	"testing"

	"github.com/rivo/uniseg"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// typed gives the text after some keys, with a bar at the cursor.
func typed(keys string, history ...string) string {
	e := &editor{history: history, recalled: len(history)}
	for _, k := range new(decoder).decode([]byte(keys)) {
		e.apply(k)
	}
	e.insert("|")
	return e.String()
}

func TestKeysEdit(t *testing.T) {
	for keys, want := range map[string]string{
		"ab\x02c\x01d\x05e":                     "dacbe|",
		"ae\u0301👩‍🚀\x7f\x1b[D\x04":             "a|",
		"one two_2 \x17\x01\x19":                "two_2 |one ",
		"one two\x1bb\x1bb\x1bd":                "| two",
		"ab\rcdef\x1b[A\x0b":                    "ab|cdef",
		"abc\rd\x1bOA\x05\x1b[B\x15":            "abc\n|",
		"abc\x15x\x1f\x1f":                      "abc|",
		"a\r\nb\nc":                             "a\nb\nc|",
		"a\x1b[12;40Rb\x1b[Ic\x1bX":             "abcX|",
		"\x1b[200~a;\r\n\tb\x01\x1b[A\x1b[201~": "a;\n\tb\x01\x1b[A|",
		"a\xffb":                                "a\ufffdb|",
		"new\x10\x10\x10":                       "USE a;|",
		"new\x10\x10\x0e\x0e\x0e":               "new|",
		"\x12use":                               "USE b;|",
		"\x12use\x12\x01":                       "|USE a;",
		"new\x12use\x07":                        "new|",
	} {
		require.Equal(t, want, typed(keys, "USE a;", "USE b;"), "%q", keys)
	}
}

var parts = []string{
	"a", "START ", "語", "e\u0301", "'", "\t", "\r", "\n", "\x1b", "[", "\x1b[A", "\x1b[B", "\x1b[D", "\x7f", "\x01", "\x0b", "\x12",
	"\x17", "\x19", "\x1f", "\x07", "\xe8", pasteBegin, pasteEnd,
}

func keystrokes(t *rapid.T) string {
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 80).Draw(t, "keys"), "")
}

func TestKeysDoNotDependOnHowTheyAreCut(t *testing.T) {
	flat := func(keys []key) (all string) {
		for _, k := range keys {
			if all += k.text; k.action != actionText {
				all += string(rune(0x1000 + int(k.action)))
			}
		}
		return all
	}
	rapid.Check(t, func(t *rapid.T) {
		input := []byte(keystrokes(t))
		var d decoder
		var single []key
		for i := range input {
			single = append(single, d.decode(input[i:i+1])...)
		}
		require.Equal(t, flat(new(decoder).decode(input)), flat(single))
	})
}

func TestFramesFitEveryScreen(t *testing.T) {
	colors := regexp.MustCompile("\x1b\\[[0-9;]*m")
	rapid.Check(t, func(t *rapid.T) {
		e := &editor{history: []string{"START;"}, recalled: 1}
		for _, k := range new(decoder).decode([]byte(keystrokes(t))) {
			e.apply(k)
		}
		v := &view{prompt: "a_long_domain*> ", continuation: "             -> ", text: Highlight([]rune(visible(e.String()))), cursor: e.cursor, color: true}
		if count := rapid.IntRange(-1, 60).Draw(t, "candidates"); count >= 0 {
			v.choices = &choices{chosen: rapid.IntRange(-1, count-1).Draw(t, "chosen")}
			for i := range count {
				v.choices.List = append(v.choices.List, Candidate{Shown: strings.Repeat("x", 1+i%17), Detail: "what it means, at some length"})
			}
		}
		width, height := rapid.IntRange(5, 60).Draw(t, "width"), rapid.IntRange(1, 20).Draw(t, "height")
		f := v.frame(width, height)
		require.LessOrEqual(t, len(f.rows), height)
		require.True(t, f.row >= 0 && f.row < len(f.widths) && f.column < width)
		for _, row := range f.rows {
			require.Less(t, uniseg.StringWidth(colors.ReplaceAllString(row, "")), width)
		}
	})
}
