package archive

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/zeebo/blake3"

	"nervix/generated/failure"
	"nervix/tools/harness/effort"
)

var (
	sampleRoot = bytes.Repeat([]byte{7}, 32)
	longName   = strings.Repeat("n", 128)
)

// sample returns a small archive, whose manifest and domain may be changed before they are written.
func sample(t testing.TB, change func(*Writer, *Manifest, *Domain)) []byte {
	file, err := os.Create(filepath.Join(t.TempDir(), "body"))
	require.NoError(t, err)
	defer file.Close()
	w := NewWriter(file)
	d := &Domain{
		Cut: Cut{longName, 9, Quiesced}, Models: "CREATE DOMAIN secret;\n", Running: true, StartVersion: 1,
		Resources: []Resource{{"files", []Version{{Root: sampleRoot, Files: 1, Bytes: 5}}}}, Places: []Place{{Kind: "window processor", Name: "w"}},
	}
	m := Manifest{Release: Release, Cluster: "c", CapturedAt: time.Unix(0, 0).UTC(), Scope: OfCluster, Domains: []Cut{d.Cut}}
	require.NoError(t, w.Users([]User{{Name: "ann", Limited: true, Grants: []Grant{{"READ", longName}}}}))
	rewind := w.Mark()
	require.NoError(t, w.Content([]byte("given up"), bytes.NewReader(make([]byte, 5000))))
	rewind()
	_, err = w.State(longName, 0, func(add func([]byte) error) error { _ = add([]byte("one")); return add([]byte("two")) })
	require.NoError(t, err)
	require.NoError(t, w.Content(sampleRoot, strings.NewReader("files")))
	if change != nil {
		change(w, &m, d)
	}
	require.NoError(t, w.Domain(d))
	whole, err := w.Finish(m)
	require.NoError(t, err)
	data, err := io.ReadAll(whole)
	require.NoError(t, err)
	return data
}

func TestAnArchiveIsReadAsItWasWritten(t *testing.T) {
	data := sample(t, nil)
	a, err := Read(bytes.NewReader(data))
	require.NoError(t, err)
	digest := blake3.Sum256(data)
	require.Equal(t, []any{int64(len(data)), digest[:], "ann", "CREATE DOMAIN secret;\n"}, []any{a.Size, a.Digest, a.Users[0].Name, a.Domains[0].Models})
	var sections []string
	require.NoError(t, a.Sections(bytes.NewReader(data), a.Domains[0], 0, func(s []byte) error { sections = append(sections, string(s)); return nil }))
	require.Equal(t, []string{"one", "two"}, sections)
	content, err := io.ReadAll(a.Content(bytes.NewReader(data), sampleRoot))
	require.NoError(t, err)
	require.Equal(t, "files", string(content))
}

func TestTarReadsAnArchive(t *testing.T) {
	var paths []string
	for r := tar.NewReader(bytes.NewReader(sample(t, nil))); ; {
		h, err := r.Next()
		if err == io.EOF {
			break
		}
		require.NoError(t, err)
		require.Equal(t, []any{byte(tar.TypeReg), int64(0o600), int64(0)}, []any{h.Typeflag, h.Mode, h.ModTime.Unix()})
		paths = append(paths, h.Name)
	}
	require.Equal(t, []string{"manifest.json", "users.json", statePath(longName, 0), contentPath(sampleRoot), domainPath(longName), modelsPath(longName), "digest"}, paths)
	huge, err := tar.NewReader(bytes.NewReader(header("huge", 1<<40))).Next()
	require.NoError(t, err)
	require.EqualValues(t, 1<<40, huge.Size)
}

func TestAnyChangedByteOrCutIsRefused(t *testing.T) {
	data := sample(t, nil)
	refused := func(changed []byte, at int) {
		_, err := Read(bytes.NewReader(changed))
		if typed, is := failure.Of(err); !is || !strings.HasPrefix(string(typed.Code()), "archive_") || strings.Contains(err.Error(), "secret") {
			t.Fatalf("at byte %d: %v", at, err)
		}
	}
	for at := 0; at < len(data); at += effort.Times(11, 1) {
		changed := slices.Clone(data)
		changed[at] ^= 1 << (at % 8)
		refused(changed, at)
		refused(data[:at], at)
	}
	refused(append(data, 0), len(data))
}

func TestAnArchiveWithRightDigestsMayStillBeRefused(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Writer, *Manifest, *Domain)
		want   string
	}{
		"an entry that nothing names": {func(w *Writer, _ *Manifest, _ *Domain) { _ = w.copy("../x", strings.NewReader("")) }, "not those that its domains need"},
		"a place without an entry":    {func(_ *Writer, _ *Manifest, d *Domain) { d.Places = append(d.Places, Place{Kind: "relay", Name: "r"}) }, "not those that its domains need"},
		"an entry twice":              {func(w *Writer, _ *Manifest, _ *Domain) { _ = w.Users(nil) }, "cannot list entry 4"},
		"a domain twice":              {func(_ *Writer, m *Manifest, d *Domain) { m.Domains = append(m.Domains, d.Cut) }, "list of domains"},
		"no scope":                    {func(_ *Writer, m *Manifest, _ *Domain) { m.Scope = "" }, "no valid scope"},
		"a revision without room":     {func(_ *Writer, m *Manifest, _ *Domain) { m.Domains[0].Revision = 1 << 63 }, "is not valid"},
		"a clock that stands":         {func(_ *Writer, _ *Manifest, d *Domain) { d.Clock = &Clock{Period: 1} }, "is not valid"},
		"a name that steers a screen": {func(_ *Writer, _ *Manifest, d *Domain) { d.Places[0].Name = "\x1b[2J" }, "is not valid"},
	} {
		_, err := Read(bytes.NewReader(sample(t, c.change)))
		require.ErrorIs(t, err, failure.CodeArchiveDamaged, name)
		require.ErrorContains(t, err, c.want, name)
	}
}

func TestLaterAndOversizedArchivesAreRefusedBeforeTheyAreRead(t *testing.T) {
	manifest := func(text string) []byte { return framed(manifestPath, []byte(text)) }
	for _, c := range []struct {
		data []byte
		want failure.Code
	}{
		{manifest(`{"format":2,"entries":"another form"}`), failure.CodeArchiveTooNew},
		{manifest(`{"format":1,"release":99}`), failure.CodeArchiveTooNew},
		{header(manifestPath, textBytes+1), failure.CodeArchiveTooLarge},
		{manifest(`{"format":1,"entries":[` + strings.Repeat("{},", documentItems) + `{}]}`), failure.CodeArchiveTooLarge},
		{append(manifest(`{"format":1,"entries":[{"path":"users.json","length":1000000000000}]}`), header(usersPath, 1e12)...), failure.CodeArchiveTooLarge},
	} {
		_, err := Read(bytes.NewReader(c.data))
		require.ErrorIs(t, err, c.want)
	}
}

// FuzzRead also puts its input into each entry of an archive with right digests, which a changed file never gets past.
func FuzzRead(f *testing.F) {
	f.Add(sample(f, nil))
	f.Add([]byte(`{"format":1,"scope":"domain","domains":[{"domain":"d","cut":"live"}]}`))
	f.Add([]byte(`{"start_version":1,"places":[{"kind":"relay","name":"r"}],"consumer_groups":[{"ingestor":"i","offsets":{"0":1}}]}`))
	f.Add([]byte("\x00\x00\x00\x01a\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, data []byte) {
		sealed := func(head []byte) []byte {
			digest := blake3.Sum256(head)
			return append(head, ending(digest[:])...)
		}
		m := Manifest{Format: Format, Scope: OfDomain, Domains: []Cut{{"d", 1, Live}}}
		var body []byte
		for _, path := range []string{statePath("d", 0), domainPath("d"), modelsPath("d")} {
			content := data
			if path == domainPath("d") && !bytes.HasPrefix(data, []byte("{")) {
				content = []byte(`{"start_version":1,"places":[{"kind":"relay","name":"r"}]}`)
			}
			digest := blake3.Sum256(content)
			m.Entries, body = append(m.Entries, Entry{path, int64(len(content)), digest[:]}), append(body, framed(path, content)...)
		}
		listed, err := encode(m)
		require.NoError(t, err)
		for _, file := range [][]byte{data, sealed(framed(manifestPath, data)), sealed(append(framed(manifestPath, listed), body...))} {
			a, err := Read(bytes.NewReader(file))
			if err == nil {
				report, _ := a.Describe()
				require.NotEmpty(t, report.JSON())
				if len(a.Domains) > 0 && len(a.Domains[0].Places) > 0 {
					err = a.Sections(bytes.NewReader(file), a.Domains[0], 0, func([]byte) error { return nil })
				}
			}
			if _, typed := failure.Of(err); err != nil && !typed {
				t.Fatal(err)
			}
		}
	})
}
