//go:build linux

package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"unsafe"

	"github.com/ebitengine/purego"
)

// engine is the C interface of chDB with one connection.
type engine struct {
	query   func(connection uintptr, text *byte, length uintptr, format string, formatLength uintptr) uintptr
	failure func(result uintptr) string
	buffer  func(result uintptr) *byte
	length  func(result uintptr) uintptr
	destroy func(result uintptr)

	login      string
	mu         sync.Mutex
	connection uintptr
}

func main() {
	library, data := flag.String("library", "", "path of libchdb.so"), flag.String("data", "", "directory of the tables")
	address, secure := flag.String("address", "", "address of HTTP"), flag.String("secure", "", "address of HTTPS")
	certificates, login := flag.String("certificates", "", "directory with tls.crt and tls.key"), flag.String("login", "", "user:password")
	flag.Parse()
	e := open(*library, *data)
	if e.login = *login; *certificates != "" {
		go func() {
			log.Fatal(http.ListenAndServeTLS(*secure, *certificates+"/tls.crt", *certificates+"/tls.key", e))
		}()
	}
	log.Fatal(http.ListenAndServe(*address, e))
}

func open(path, data string) *engine {
	library, err := purego.Dlopen(path, purego.RTLD_NOW)
	if err != nil {
		log.Fatal(err)
	}
	var handleSignals func(int32)
	var connect func(count int32, arguments **byte) *uintptr
	e := &engine{}
	for name, function := range map[string]any{
		"chdb_set_signal_handlers_enabled": &handleSignals, "chdb_connect": &connect, "chdb_query_n": &e.query, "chdb_result_error": &e.failure,
		"chdb_result_buffer": &e.buffer, "chdb_result_length": &e.length, "chdb_destroy_query_result": &e.destroy,
	} {
		purego.RegisterLibFunc(function, library, name)
	}
	handleSignals(0)
	arguments := []*byte{&[]byte("clickhouse\x00")[0], &[]byte("--path=" + data + "\x00")[0]}
	connection := connect(int32(len(arguments)), &arguments[0])
	if connection == nil {
		log.Fatal("the engine does not start")
	}
	e.connection = *connection
	return e
}

func (e *engine) run(text string) (output, failure string) {
	const format = "TabSeparatedRaw"
	result := e.query(e.connection, unsafe.StringData(text), uintptr(len(text)), format, uintptr(len(format)))
	defer e.destroy(result)
	if failure = e.failure(result); failure != "" {
		return "", failure
	}
	return string(unsafe.Slice(e.buffer(result), e.length(result))), ""
}

// request runs a statement under the settings of its query.
func (e *engine) request(text string, settings url.Values) (output, failure string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	settings.Del("wait_end_of_query")
	for name := range settings {
		set, reset := fmt.Sprintf("SET %s = '%s'", name, settings.Get(name)), "SET "+name+" = DEFAULT"
		if name == "database" {
			set, reset = "USE "+settings.Get(name), "USE default"
		}
		if _, failure = e.run(set); failure != "" {
			return "", failure
		}
		defer e.run(reset)
	}
	return e.run(text)
}

var code = regexp.MustCompile(`\d+`)

func (e *engine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	text, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	output, failure := "", "Code: 516. DB::Exception: Authentication failed. (AUTHENTICATION_FAILED)"
	if user, password, _ := r.BasicAuth(); user+":"+password == e.login {
		output, failure = e.request(string(text), r.URL.Query())
	}
	if failure != "" {
		w.Header().Set("X-ClickHouse-Exception-Code", code.FindString(failure))
		http.Error(w, strings.TrimSpace(failure)+" (version chDB)", http.StatusInternalServerError)
		return
	}
	_, _ = io.WriteString(w, output) // the client may be gone
}
