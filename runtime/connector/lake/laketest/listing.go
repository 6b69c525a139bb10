package laketest

import (
	"bytes"
	"fmt"
	"html"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// pageSize is the most objects of one answer. Real stores give up to 1,000 or 5,000.
const pageSize = 100

// Set stores a new version of an object. Nil deletes it.
func (c *Cloud) Set(key string, content []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.objects[key] = content
	if c.versions[key]++; content == nil {
		delete(c.objects, key)
	}
}

type listed struct {
	key           string
	version, size int
}

// page returns the objects of a request that come behind its token, and the next token.
func (c *Cloud) page(r *http.Request, token string) (objects []listed, next string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	query := r.URL.Query()
	for _, key := range slices.Sorted(maps.Keys(c.objects)) {
		switch {
		case !strings.HasPrefix(key, query.Get("prefix")) || "+/="+key <= query.Get(token):
		case len(objects) == pageSize:
			return objects, "+/=" + objects[pageSize-1].key // a token must be escaped
		default:
			objects = append(objects, listed{key, c.versions[key], len(c.objects[key])})
		}
	}
	return objects, ""
}

func (c *Cloud) listS3(w http.ResponseWriter, r *http.Request) {
	objects, next := c.page(r, "continuation-token")
	text := fmt.Sprintf(`<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><EncodingType>url</EncodingType>`+
		`<IsTruncated>%t</IsTruncated><NextContinuationToken>%s</NextContinuationToken>`, next != "", html.EscapeString(next))
	page := bytes.NewBufferString(text)
	for _, o := range objects {
		fmt.Fprintf(page, `<Contents><Key>%s</Key><ETag>&quot;%d&quot;</ETag><Size>%d</Size></Contents>`, url.QueryEscape(o.key), o.version, o.size)
	}
	fmt.Fprint(w, page, "</ListBucketResult>")
}

func (c *Cloud) listGCS(w http.ResponseWriter, r *http.Request) {
	objects, next := c.page(r, "pageToken")
	var items []object
	for _, o := range objects {
		items = append(items, object{"name": o.key, "generation": strconv.Itoa(o.version), "size": strconv.Itoa(o.size)})
	}
	answer(w, object{"kind": "storage#objects", "items": items, "nextPageToken": next})
}

func (c *Cloud) listAzure(w http.ResponseWriter, r *http.Request) {
	objects, next := c.page(r, "marker")
	page := bytes.NewBufferString("\ufeff" + `<?xml version="1.0" encoding="utf-8"?><EnumerationResults><Blobs>`)
	for _, o := range objects {
		name := "<Name>" + html.EscapeString(o.key)
		if strings.ContainsFunc(o.key, unicode.IsControl) {
			name = `<Name Encoded="true">` + url.PathEscape(o.key)
		}
		fmt.Fprintf(page, `<Blob>%s</Name><Properties><Etag>%d</Etag><Content-Length>%d</Content-Length></Properties></Blob>`, name, o.version, o.size)
	}
	fmt.Fprint(w, page, "</Blobs><NextMarker>", html.EscapeString(next), "</NextMarker></EnumerationResults>")
}

func (c *Cloud) get(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	content, version := c.objects[r.PathValue("key")], strconv.Itoa(c.versions[r.PathValue("key")])
	c.mu.Unlock()
	switch wanted := r.URL.Query().Get("ifGenerationMatch"); {
	case content == nil:
		http.NotFound(w, r)
	case wanted != "" && wanted != version:
		w.WriteHeader(http.StatusPreconditionFailed)
	default:
		w.Header().Set("ETag", `"`+version+`"`)
		w.Header().Set("X-Goog-Generation", version)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
	}
}
