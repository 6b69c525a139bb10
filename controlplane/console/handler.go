package console

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"

	built "nervix/generated/console"
)

// Path is where the page is.
const Path = "/console/"

// policy lets the page load and dial nothing but its own server, and keeps other pages from framing it.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; worker-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// types does not ask the machine, whose tables may call a script plain text.
var types = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".svg": "image/svg+xml", ".txt": "text/plain; charset=utf-8",
}

// Handler answers all requests of the console's listener but those for a session.
type Handler struct {
	// OpenUser returns the name of the superuser while it has no password, and else nothing. Without it the page would have to
	// try, and each visit would be a failed login.
	OpenUser func() string
}

// Serve answers a request. Local tells that its client could log in without a password.
func (h Handler) Serve(w http.ResponseWriter, r *http.Request, local bool) {
	header := w.Header()
	header.Set("Content-Security-Policy", policy)
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Referrer-Policy", "no-referrer")
	header.Set("Cache-Control", "no-cache")
	name, inside := strings.CutPrefix(r.URL.Path, Path)
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		header.Set("Allow", "GET, HEAD")
		http.Error(w, "the console has only files", http.StatusMethodNotAllowed)
	case r.URL.Path == "/" || r.URL.Path+"/" == Path:
		header.Set("Location", Path[1:]) // http.Redirect would make it absolute.
		w.WriteHeader(http.StatusFound)
	case !inside:
		http.NotFound(w, r)
	case name == "open-user":
		header.Set("Content-Type", types[".txt"])
		if local {
			_, _ = io.WriteString(w, h.OpenUser()) // The client may be gone.
		}
	case name == "":
		send(w, r, "index.html")
	default:
		send(w, r, name)
	}
}

// file makes each of its forms once, because anybody may ask for it any number of times.
type file struct{ plain, packed func() []byte }

var files = sync.OnceValue(func() map[string]file {
	all := map[string]file{}
	// What is embedded can be read.
	_ = fs.WalkDir(built.Files, "files", func(name string, entry fs.DirEntry, _ error) error {
		read := func() []byte { content, _ := built.Files.ReadFile(name); return content }
		if !entry.IsDir() {
			all[strings.TrimPrefix(name, "files/")] = file{sync.OnceValue(read), sync.OnceValue(func() []byte { return compress(read()) })}
		}
		return nil
	})
	return all
})

func send(w http.ResponseWriter, r *http.Request, name string) {
	f, exists := files()[name]
	if !exists {
		http.NotFound(w, r)
		return
	}
	header := w.Header()
	header.Set("Content-Type", types[path.Ext(name)])
	header.Set("Vary", "Accept-Encoding")
	if path.Dir(name) == "assets" { // Their names hold a hash of their content.
		header.Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	form := f.plain
	if takesGzip(r) {
		form = f.packed
		header.Set("Content-Encoding", "gzip")
	}
	content := form()
	header.Set("Content-Length", strconv.Itoa(len(content)))
	_, _ = w.Write(content) // The client may be gone.
}

func takesGzip(r *http.Request) bool {
	for offer := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		if coding, weight, weighted := strings.Cut(strings.ReplaceAll(offer, " ", ""), ";q="); strings.EqualFold(coding, "gzip") {
			return !weighted || strings.Trim(weight, "0.") != ""
		}
	}
	return false
}

func compress(content []byte) []byte {
	var buffer bytes.Buffer
	to := gzip.NewWriter(&buffer)
	_, _ = to.Write(content) // A buffer takes everything.
	_ = to.Close()
	return buffer.Bytes()
}
