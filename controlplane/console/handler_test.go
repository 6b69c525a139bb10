package console

import (
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func ask(method, path, encoding string, local bool) *httptest.ResponseRecorder {
	request, answer := httptest.NewRequest(method, path, nil), httptest.NewRecorder()
	request.Header.Set("Accept-Encoding", encoding)
	Handler{OpenUser: func() string { return "root" }}.Serve(answer, request, local)
	return answer
}

func get(path string) *httptest.ResponseRecorder { return ask(http.MethodGet, path, "", true) }

func TestEveryAnswerHasThePolicy(t *testing.T) {
	for path, status := range map[string]int{
		"/": 302, "/console": 302, "/console/": 200, "/console/licenses.txt": 200, "/console/open-user": 200,
		"/console/assets": 404, "/console/assets/": 404, "/console/../console.go": 404, "/console/nothing": 404, "/index.html": 404,
	} {
		answer := get(path)
		require.Equal(t, status, answer.Code, path)
		require.Contains(t, answer.Header().Get("Content-Security-Policy"), "default-src 'none'; script-src 'self';", path)
		require.Equal(t, "nosniff", answer.Header().Get("X-Content-Type-Options"), path)
		require.Equal(t, "no-referrer", answer.Header().Get("Referrer-Policy"), path)
		require.Equal(t, "no-cache", answer.Header().Get("Cache-Control"), path)
	}
	require.Equal(t, http.StatusMethodNotAllowed, ask(http.MethodPost, Path, "", true).Code)
}

func TestAProxyMayAddAPrefix(t *testing.T) {
	require.Equal(t, "console/", get("/").Header().Get("Location"))
	require.Equal(t, "console/", get("/console").Header().Get("Location"))
	references := regexp.MustCompile(`(?:href|src)="(.*?)"`).FindAllStringSubmatch(get(Path).Body.String(), -1)
	require.Len(t, references, 3)
	for _, reference := range references {
		answer := get(Path + reference[1])
		require.Equal(t, http.StatusOK, answer.Code, reference[1])
		require.Contains(t, answer.Header().Get("Cache-Control"), "immutable")
	}
}

func TestOnlyALocalClientHearsOfAnOpenUser(t *testing.T) {
	require.Equal(t, "root", ask(http.MethodGet, Path+"open-user", "", true).Body.String())
	require.Empty(t, ask(http.MethodGet, Path+"open-user", "", false).Body.String())
}

func TestFilesAreCompressedForThoseWhoTakeThat(t *testing.T) {
	for offer, packed := range map[string]bool{"": false, "br": false, "gzip;q=0": false, "gzip; q=0.0": false, "br, GZIP": true, "gzip;q=0.5": true} {
		answer := ask(http.MethodGet, Path, offer, true)
		require.Equal(t, packed, answer.Header().Get("Content-Encoding") == "gzip", offer)
		var body io.Reader = answer.Body
		if packed {
			var err error
			body, err = gzip.NewReader(body)
			require.NoError(t, err)
		}
		text, err := io.ReadAll(body)
		require.NoError(t, err)
		require.Equal(t, get(Path).Body.String(), string(text))
	}
}

func TestThePageStaysSmall(t *testing.T) {
	first, all := 0, 0
	for name, f := range files() {
		require.NotEmpty(t, get(Path+name).Header().Get("Content-Type"), name)
		all += len(f.packed())
		if !strings.Contains(name, "EditScreen") && !strings.Contains(name, "elk-worker") && name != "licenses.txt" {
			first += len(f.packed())
		}
	}
	t.Logf("the first screen has %d KiB, and everything %d KiB", first>>10, all>>10)
	require.Less(t, first, 150<<10)
	require.Less(t, all, 800<<10)
}
