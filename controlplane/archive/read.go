package archive

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/zeebo/blake3"

	"nervix/generated/canonical"
	"nervix/generated/failure"
	"nervix/runtime/partition"
)

const (
	// textBytes bounds an entry of JSON or NSPL, and allTextBytes all of them: they are held in memory.
	textBytes, allTextBytes = 64 << 20, 256 << 20
	// documentItems bounds the values in a JSON entry, each of which takes far more memory than its text.
	documentItems = 1 << 20
	// sectionBytes bounds a stored section: a record and its checksum.
	sectionBytes = canonical.MaxBytes + 8
	bufferBytes  = 256 << 10
	readBytes    = 32 << 10
)

// Archive is what a verified file holds. State and the contents of resources stay in the file.
type Archive struct {
	Manifest
	Users   []User
	Domains []*Domain
	// Size and Digest are those of the whole file.
	Size   int64
	Digest []byte

	spans map[string]span
}

// span is where the content of an entry lies.
type span struct{ at, length int64 }

func damaged(format string, arguments ...any) error {
	return &failure.ArchiveDamaged{Reason: fmt.Sprintf(format, arguments...)}
}

// reader hashes and counts what it passes on.
type reader struct {
	from  io.Reader
	hash  *blake3.Hasher
	at    int64
	texts int64 // bytes in memory
	part  []byte
}

// copy fails with failure.ArchiveDamaged at the end of the file.
func (r *reader) copy(to io.Writer, length int64) error {
	for length > 0 {
		n, err := io.ReadFull(r.from, r.part[:min(length, readBytes)])
		r.at, length = r.at+int64(n), length-int64(n)
		if err == io.EOF || err == io.ErrUnexpectedEOF {
			return damaged("it is cut off after %d bytes", r.at)
		}
		if err != nil {
			return err
		}
		_, _ = r.hash.Write(r.part[:n])
		_, _ = to.Write(r.part[:n]) // memory or a hash
	}
	return nil
}

// expect reads bytes that follow from what came before.
func (r *reader) expect(want []byte, otherwise string) error {
	var found bytes.Buffer
	err := r.copy(&found, int64(len(want)))
	if err == nil && !bytes.Equal(found.Bytes(), want) {
		return damaged("%s", otherwise)
	}
	return err
}

// hold counts an entry that is kept in memory.
func (r *reader) hold(length int64) error {
	if r.texts += length; length > textBytes || r.texts > allTextBytes {
		return &failure.ArchiveTooLarge{Reason: fmt.Sprintf("its JSON and NSPL may have %d MiB in an entry, and %d MiB in all", textBytes>>20, allTextBytes>>20)}
	}
	return nil
}

// Read verifies a whole archive. It fails with failure.ArchiveDamaged, failure.ArchiveTooNew, failure.ArchiveTooLarge, or
// the error of the stream.
func Read(from io.Reader) (*Archive, error) {
	r, a := &reader{from: from, hash: blake3.New(), part: make([]byte, readBytes)}, &Archive{spans: map[string]span{}}
	if err := r.manifest(&a.Manifest); err != nil {
		return nil, err
	}
	texts := map[string][]byte{}
	for i, e := range a.Entries {
		if _, twice := a.spans[e.Path]; twice || !fits(e.Path) || e.Length < 0 {
			return nil, damaged("its manifest cannot list entry %d", i+1)
		}
		a.spans[e.Path] = span{r.at + block, e.Length}
		text, err := r.entry(i+1, e)
		if err != nil {
			return nil, err
		}
		texts[e.Path] = text
	}
	if err := r.expect(ending(r.hash.Sum(nil)), "its bytes do not match the digest at its end"); err != nil {
		return nil, err
	}
	switch n, err := io.ReadFull(from, r.part[:1]); {
	case n > 0:
		return nil, damaged("more bytes follow its end")
	case err != io.EOF:
		return nil, err
	}
	a.Size, a.Digest = r.at, r.hash.Sum(nil)
	if err := a.decode(texts); err != nil {
		return nil, err
	}
	return a, nil
}

func (r *reader) manifest(m *Manifest) error {
	var head, text bytes.Buffer
	if err := r.copy(&head, block); err != nil {
		return err
	}
	size, is := manifestSize(head.Bytes())
	if !is {
		return damaged("it does not begin with a manifest; a compressed file must be unpacked first")
	}
	if err := r.hold(size); err != nil {
		return err
	}
	if err := r.copy(&text, size); err != nil {
		return err
	}
	// A later format may give the other members another form.
	var version struct{ Format, Release uint64 }
	switch err := decode(text.Bytes(), &version, "its manifest"); {
	case err != nil:
		return err
	case version.Format > Format:
		return &failure.ArchiveTooNew{Kind: "format", Found: version.Format, Known: Format}
	case version.Release > Release:
		return &failure.ArchiveTooNew{Kind: "release", Found: version.Release, Known: Release}
	case version.Format == 0:
		return damaged("its manifest names no format")
	}
	if err := decode(text.Bytes(), m, "its manifest"); err != nil {
		return err
	}
	return r.expect(padding(size), "its manifest is not filled up with zeros")
}

// entry returns the content of one that is JSON or NSPL.
func (r *reader) entry(number int, e Entry) ([]byte, error) {
	if err := r.expect(header(e.Path, e.Length), fmt.Sprintf("entry %d is not the one that its manifest lists", number)); err != nil {
		return nil, err
	}
	var text bytes.Buffer
	hash := blake3.New()
	to := io.Writer(hash)
	if strings.HasSuffix(e.Path, ".json") || strings.HasSuffix(e.Path, ".nspl") {
		if err := r.hold(e.Length); err != nil {
			return nil, err
		}
		to = io.MultiWriter(hash, &text)
	}
	if err := r.copy(to, e.Length); err != nil {
		return nil, err
	}
	if !bytes.Equal(hash.Sum(nil), e.BLAKE3) {
		return nil, damaged("entry %d does not match its digest", number)
	}
	return text.Bytes(), r.expect(padding(e.Length), fmt.Sprintf("entry %d is not filled up with zeros", number))
}

// decode drops the error of the library, which quotes the text.
func decode(text []byte, into any, what string) error {
	if bytes.Count(text, []byte{','}) > documentItems {
		return &failure.ArchiveTooLarge{Reason: fmt.Sprintf("%s has more than %d values", what, documentItems)}
	}
	if json.Unmarshal(text, into) != nil {
		return damaged("%s is not the JSON that it should be", what)
	}
	return nil
}

// isName reports whether a text could be a stored name. Such a one may be shown.
var isName = regexp.MustCompile(`^[a-z0-9_~.-]{1,128}$`).MatchString

// decode reads the texts. Every entry must have a meaning.
func (a *Archive) decode(texts map[string][]byte) error {
	used, missing := map[string]bool{}, false
	use := func(path string) []byte {
		text, has := texts[path]
		used[path], missing = true, missing || !has
		return text
	}
	switch {
	case a.Scope == OfCluster:
		if err := decode(use(usersPath), &a.Users, "its list of users"); err != nil {
			return err
		}
		if !distinct(a.Users, func(u User) string { return u.Name }) || slices.ContainsFunc(a.Users, User.faulty) {
			return damaged("its list of users is not valid")
		}
	case a.Scope != OfDomain || len(a.Manifest.Domains) != 1:
		return damaged("its manifest has no valid scope")
	}
	if !distinct(a.Manifest.Domains, func(c Cut) string { return c.Domain }) {
		return damaged("its list of domains is not valid")
	}
	for _, cut := range a.Manifest.Domains {
		d := &Domain{Cut: cut, Models: string(use(modelsPath(cut.Domain)))}
		if err := decode(use(domainPath(cut.Domain)), d, "the description of domain '"+cut.Domain+"'"); err != nil {
			return err
		}
		if d.faulty() {
			return damaged("the description of domain '%s' is not valid", cut.Domain)
		}
		for i := range d.Places {
			use(statePath(cut.Domain, i))
		}
		for _, r := range d.Resources {
			for _, v := range r.Versions {
				if a.Has(v.Root) {
					use(contentPath(v.Root))
				}
			}
		}
		a.Domains = append(a.Domains, d)
	}
	if missing || len(used) != len(texts) {
		return damaged("its entries are not those that its domains need")
	}
	return nil
}

// distinct reports whether all items have names, and different ones.
func distinct[T any](items []T, name func(T) string) bool {
	seen := map[string]bool{}
	for _, item := range items {
		if !isName(name(item)) || seen[name(item)] {
			return false
		}
		seen[name(item)] = true
	}
	return true
}

func (u User) faulty() bool {
	return !distinct(u.Tokens, func(t Token) string { return t.Name }) || slices.ContainsFunc(u.Grants, func(g Grant) bool {
		return !slices.Contains([]string{"READ", "CHANGE", "ADMIN"}, g.Right) || g.Domain != "" && !isName(g.Domain)
	})
}

// Bounds that leave room for what is derived from these numbers: those of resets, and the generations of materialized rows.
const lastRevision, lastStartVersion = 1 << 42, 1 << 39

func (d *Domain) faulty() bool {
	faulty := !slices.Contains([]string{Quiesced, Stopped, Live, Configuration}, d.Cut.Cut) ||
		d.Cut.Revision > lastRevision || d.StartVersion > lastStartVersion || d.StartVersion == 0 && (d.Running || len(d.Places) > 0) ||
		d.Clock != nil && (d.Clock.Period <= 0 || d.Clock.Skew < 0 || d.Clock.Rate <= 0) ||
		!distinct(d.Resources, func(r Resource) string { return r.Name }) ||
		slices.ContainsFunc(d.Groups, func(g Group) bool { return !isName(g.Ingestor) })
	for _, r := range d.Resources {
		faulty = faulty || slices.ContainsFunc(r.Versions, func(v Version) bool { return len(v.Root) != 32 })
	}
	places := map[[2]string]bool{}
	for _, p := range d.Places {
		declared, _ := partition.Parse(p.Name)
		faulty = faulty || places[[2]string{p.Kind, p.Name}] || !isName(declared) || !isName(strings.ReplaceAll(p.Kind, " ", "_"))
		places[[2]string{p.Kind, p.Name}] = true
	}
	return faulty
}

// Has reports whether the archive holds the content of a root.
func (a *Archive) Has(root []byte) bool {
	_, has := a.spans[contentPath(root)]
	return has
}

func (a *Archive) open(file io.ReaderAt, path string) io.Reader {
	return bufio.NewReaderSize(io.NewSectionReader(file, a.spans[path].at, a.spans[path].length), bufferBytes)
}

// Content reads that of a root from the file that was verified.
func (a *Archive) Content(file io.ReaderAt, root []byte) io.Reader {
	return a.open(file, contentPath(root))
}

// StateBytes returns the size of a place, which has a number in Domain.Places.
func (a *Archive) StateBytes(d *Domain, place int) int64 {
	return a.spans[statePath(d.Cut.Domain, place)].length
}

// Sections passes on those of a place from the file that was verified. Each is the receiver's to keep. It fails with
// failure.ArchiveDamaged, or the error of the file or the receiver.
func (a *Archive) Sections(file io.ReaderAt, d *Domain, place int, take func(section []byte) error) error {
	from := a.open(file, statePath(d.Cut.Domain, place))
	for left := a.StateBytes(d, place); left > 0; {
		var length uint32
		err := binary.Read(from, binary.BigEndian, &length)
		if left -= 4 + int64(length); errors.Is(err, io.ErrUnexpectedEOF) || left < 0 || length > sectionBytes {
			return damaged("a state of domain '%s' does not consist of sections", d.Cut.Domain)
		}
		section := make([]byte, length)
		if err == nil {
			_, err = io.ReadFull(from, section)
		}
		if err == nil {
			err = take(section)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
