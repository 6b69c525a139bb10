package lsp

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"

	"nervix/controlplane/check"
	"nervix/generated/failure"
)

// maximumDocuments is how many documents may be open.
const maximumDocuments = 1000

// Options says what a server knows besides the documents.
type Options struct {
	// Name and Version are what the server calls itself.
	Name, Version string
	// Check says how documents are judged.
	Check check.Options
	// OneDocument is the size in bytes of the only document that the server keeps; opening another closes it. 0 is for
	// an editor on the same machine, which may open many.
	OneDocument int
	// Catalogue are scripts that say what exists already, with the locations they are found at.
	Catalogue []Script
}

// Script is a file that is not open.
type Script struct{ URI, Text string }

// Server answers one editor. It is used by one goroutine.
type Server struct {
	options   Options
	catalogue *catalogue
	documents map[string]*document
	// dirty are the documents whose diagnostics are not published yet, oldest first.
	dirty []string
	// out has the messages that are not sent yet.
	out [][]byte

	initialized, ending bool
}

// New makes a server.
func New(options Options) *Server {
	return &Server{options: options, documents: map[string]*document{}, catalogue: newCatalogue(options.Check, options.Catalogue)}
}

// Judge changes what the server knows of a domain. Open documents are judged anew if that differs.
func (s *Server) Judge(options check.Options) {
	known := s.options.Check
	if known.DeriveQuiesce == options.DeriveQuiesce && known.Masked == options.Masked && maps.Equal(known.Uploaded, options.Uploaded) {
		return
	}
	s.options.Check, s.catalogue = options, newCatalogue(options, s.options.Catalogue)
	for uri, d := range s.documents {
		d.judged = false
		s.soil(uri)
	}
}

// Handle takes one message without its header. It returns the response, if the message asks for one, and then the
// diagnostics that are due.
func (s *Server) Handle(body []byte) [][]byte {
	s.take(body)
	s.publish()
	return s.sent()
}

func (s *Server) sent() (messages [][]byte) {
	messages, s.out = s.out, nil
	return messages
}

// Run talks with an editor until it says exit or its stream ends. Clean tells that it announced its
// end before, as it should. The error is that of a stream.
//
// Diagnostics wait until no further message is at hand, so that only the last of many changes in a
// row is judged.
func (s *Server) Run(in io.Reader, out io.Writer) (clean bool, err error) {
	from, to := bufio.NewReaderSize(in, 1<<16), bufio.NewWriter(out)
	for {
		body, err := readMessage(from)
		switch {
		case errors.Is(err, io.EOF):
			return false, nil
		case err != nil:
			return false, err
		case s.take(body) == "exit":
			return s.ending, nil
		case from.Buffered() == 0:
			s.publish()
		}
		for _, body := range s.sent() {
			writeMessage(to, body)
		}
		if err := to.Flush(); err != nil {
			return false, err
		}
	}
}

// take serves a request or notification, and returns its method.
func (s *Server) take(body []byte) string {
	var m message
	switch {
	case json.Unmarshal(body, &m) != nil:
		s.answer(json.RawMessage("null"), nil, &refusal{codeParse, "the message is no JSON-RPC object"})
		return ""
	case m.Method == "" || m.Method == "exit":
	case len(m.ID) > 0:
		result, err := s.request(&m)
		s.answer(m.ID, result, err)
	case s.initialized && notifications[m.Method] != nil:
		notifications[m.Method](s, m.Params)
	}
	return m.Method
}

// request returns the result of a request, or the *refusal that it meets.
func (s *Server) request(m *message) (any, error) {
	switch {
	case s.ending:
		return nil, &refusal{codeInvalidRequest, "the server was shut down"}
	case m.Method == "initialize":
		s.initialized = true
		return map[string]any{
			"capabilities": capabilities,
			"serverInfo":   map[string]string{"name": s.options.Name, "version": s.options.Version},
		}, nil
	case !s.initialized:
		return nil, &refusal{codeNotInitialized, "initialize comes first"}
	case m.Method == "shutdown":
		s.ending = true
		return nil, nil
	}
	request, known := requests[m.Method]
	if !known {
		return nil, &refusal{codeUnknownMethod, "unknown method"}
	}
	return request(s, m.Params)
}

// notifications are those that the server cares for; all others are ignored.
var notifications = map[string]func(*Server, json.RawMessage){
	"textDocument/didOpen":   (*Server).opened,
	"textDocument/didChange": (*Server).changed,
	"textDocument/didClose":  (*Server).closed,
}

// requests are the requests beside those of the life cycle.
var requests = map[string]func(*Server, json.RawMessage) (any, error){
	"textDocument/hover":          (*Server).hover,
	"textDocument/completion":     (*Server).completion,
	"textDocument/definition":     (*Server).definition,
	"textDocument/documentSymbol": (*Server).symbols,
	"textDocument/formatting":     (*Server).formatting,
}

// answer adds a response.
func (s *Server) answer(id json.RawMessage, result any, err error) {
	if refused, is := errors.AsType[*refusal](err); is {
		s.send(&message{ID: id, Error: refused})
	} else {
		s.send(&message{ID: id, Result: encoded(result)})
	}
}

func (s *Server) send(m *message) {
	m.Version = "2.0"
	s.out = append(s.out, encoded(m))
}

func (s *Server) opened(params json.RawMessage) {
	var p openParams
	if json.Unmarshal(params, &p) != nil || len(s.documents) >= maximumDocuments {
		return
	}
	if s.options.OneDocument > 0 {
		clear(s.documents)
	}
	s.store(p.TextDocument.URI, p.TextDocument.Version, p.TextDocument.Text)
}

// changed takes the whole new text; the server announced that it wants nothing less.
func (s *Server) changed(params json.RawMessage) {
	var p changeParams
	if json.Unmarshal(params, &p) != nil || len(p.ContentChanges) == 0 || s.documents[p.TextDocument.URI] == nil {
		return
	}
	if last := p.ContentChanges[len(p.ContentChanges)-1]; last.Range == nil {
		s.store(p.TextDocument.URI, p.TextDocument.Version, last.Text)
	}
}

// closed forgets a document and what was said of it.
func (s *Server) closed(params json.RawMessage) {
	var p documentParams
	if json.Unmarshal(params, &p) == nil && s.documents[p.TextDocument.URI] != nil {
		delete(s.documents, p.TextDocument.URI)
		s.soil(p.TextDocument.URI)
	}
}

func (s *Server) store(uri string, version int, text string) {
	d := &document{uri: uri, version: version, text: text}
	if limit := s.options.OneDocument; limit > 0 && len(text) > limit {
		d.text, d.refused = "", &failure.DraftTooLarge{Size: uint64(len(text)), Limit: uint64(limit)}
	}
	s.documents[uri] = d
	s.soil(uri)
}

func (s *Server) soil(uri string) {
	if !slices.Contains(s.dirty, uri) {
		s.dirty = append(s.dirty, uri)
	}
}

// publish sends the diagnostics that are due.
func (s *Server) publish() {
	for _, uri := range s.dirty {
		params := diagnosticsParams{URI: uri, Diagnostics: []diagnostic{}}
		if d := s.documents[uri]; d != nil {
			params.Version, params.Diagnostics = d.version, d.diagnostics(s.catalogue)
		}
		s.send(&message{Method: "textDocument/publishDiagnostics", Params: encoded(params)})
	}
	s.dirty = nil
}
