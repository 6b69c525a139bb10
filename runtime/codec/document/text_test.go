package document

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/pelletier/go-toml/v2"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"nervix/generated/revision"
)

func reads(t *testing.T, format revision.DocumentFormat, text string, want any) {
	t.Helper()
	got, err := Read(format, []byte(text))
	require.NoError(t, err, "%q", text)
	require.Equal(t, want, got, "%q", text)
}

func TestByteOrderMarks(t *testing.T) {
	for format, text := range map[revision.DocumentFormat]string{
		jsonFormat: `{"t":"é"}`, yamlFormat: "%YAML 1.2\n---\nt: é", tomlFormat: "t = 'é'", xmlFormat: `<?xml version="1.0" encoding="UTF-16"?><é/>`,
	} {
		reads(t, format, "\ufeff"+text, object{"t": "é"})
		for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
			wide, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(text)
			require.NoError(t, err)
			reads(t, format, wide, object{"t": "é"})
			_, err = Read(format, []byte(wide[2:]))
			require.ErrorContains(t, err, "UTF-16")
		}
	}
}

func TestXMLDeclarations(t *testing.T) {
	for _, c := range [][3]string{
		{`"1.0" encoding="ISO-8859-1"`, "Zo\xeb", "Zoë"},
		{`'1.0' encoding = 'windows-1252'`, "\x80", "€"},
		{`"1.0" encoding="Shift_JIS"`, "\x93\xfa", "日"},
		{`"1.0" encoding="US-ASCII"`, "a", "a"},
		{`"1.0" encoding="utf-16"`, "ë", "ë"},
		{`"1.1" encoding="utf8"`, "ë", "ë"},
	} {
		reads(t, xmlFormat, "<?xml version="+c[0]+"?><a>"+c[1]+"</a>", object{"t": "a", "c": list{c[2]}})
	}
	for text, reason := range map[string]string{
		`<?xml version="1.0" encoding="other"?><a/>`:                "encoding is unknown",
		"<?xml version='1.0' encoding='Shift_JIS'?><a>\x93\x20</a>": "not in the declared encoding",
		"<a>\xeb</a>": "not UTF-8",
	} {
		_, err := Read(xmlFormat, []byte(text))
		require.ErrorContains(t, err, reason)
	}
}

func TestYAMLDirectivesAndSeparators(t *testing.T) {
	for _, text := range []string{
		"%YAML 1.2\n---\na: 1\n", "# c\r\n\r\n%TAG ! tag:x,2000:\r\n%YAML 1.2\r\n---\r\na: 1\r\n...\r\n",
		"a: 1\n---\n", "---\n# c\n---\na: 1\n---\n# c\n---",
	} {
		reads(t, yamlFormat, text, object{"a": 1})
	}
	reads(t, yamlFormat, "---\n", nil)
	for _, second := range []string{"null", "''", "{}"} {
		_, err := Read(yamlFormat, []byte("a: 1\n---\n"+second))
		require.ErrorContains(t, err, "more than one document")
	}
}

// One large document costs about as much as a hundred small ones. The margin is for busy machines;
// a search through all earlier keys takes a hundred times as long.
func TestTOMLTakesLinearTime(t *testing.T) {
	for _, form := range [][3]string{{"", "key%d = 1\n", ""}, {"", "[t%d]\n", ""}, {"t = {", "k%d.a = 1_0, ", "z = 1}"}} {
		cost := func(keys, times int) time.Duration {
			text := []byte(form[0])
			for i := range keys {
				text = fmt.Appendf(text, form[1], i)
			}
			text = append(text, form[2]...)
			start := time.Now()
			for range times {
				_, err := Read(tomlFormat, text)
				require.NoError(t, err)
			}
			return time.Since(start)
		}
		linear := false
		for range 3 { // a busy machine may spoil a measurement
			linear = linear || cost(30_000, 1) < 15*cost(300, 100)
		}
		require.True(t, linear, form[1])
	}
}

// The decoder of the library accepts the same documents and gives the same values.
func TestTOMLAgainstLibrary(t *testing.T) {
	keys := rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b", `"a"`}), 1, 3)
	forms := rapid.OneOf(rapid.SampledFrom([]string{"[K]", "[[K]]", "K = 1"}), rapid.SampledFrom([]string{
		"K = {}", "K = []", "K = {a.b = 1, a.c = [{x = true}]}", "K = {a = {}, a.b = 1}", "K = -0", "K = -0.0", "K = 01", "K = 0x1_f", "K = 1e400",
		"K = 1.", "K = .5", "K = 01.5", "K = +01", "K = 1.e2", "K = infinity", "K = 1_.0", "K = 1_0.0",
		"K = 1.5e3", "K = -inf", "K = 9223372036854775808", `K = "\u00e9"`, "K = 2026-02-30", "K = 2026-01-02 03:04:05Z", "K = 03:04:05",
	}))
	rapid.Check(t, func(t *rapid.T) {
		text := ""
		for range 30 {
			longer := text + strings.Replace(forms.Draw(t, "form"), "K", strings.Join(keys.Draw(t, "key"), "."), 1) + "\n"
			got, err := Read(tomlFormat, []byte(longer))
			var table map[string]any
			if toml.Unmarshal([]byte(longer), &table) != nil {
				require.Error(t, err, longer)
				continue
			}
			require.NoError(t, err, longer)
			want, err := tomlValue(table, 0)
			require.NoError(t, err)
			require.Equal(t, want, got, longer)
			text = longer
		}
	})
}
