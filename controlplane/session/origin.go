package session

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// Web says who is heard by ServeWeb. A browser lets any page dial any address, loopback included. But it tells
// truthfully which name was dialled, and by a page of which origin.
type Web struct {
	// Host is the name of the server beside localhost and IP addresses; it may be empty. A further name could be one that the
	// owner of a page has pointed at this machine, which would make that page the server's own.
	Host string
	// Origins are those of the pages that are heard beside the server's own, as ParseOrigin returns them.
	Origins []string
	// Page answers the requests for other paths than that of sessions; nil if there are none. Local tells that the client could log
	// in without a password.
	Page func(w http.ResponseWriter, r *http.Request, local bool)
}

// ParseOrigin returns an origin in the form that browsers send, and whether the text is one.
func ParseOrigin(text string) (string, bool) {
	text = strings.TrimSuffix(strings.ToLower(text), "/")
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || text != u.Scheme+"://"+u.Host || strings.Contains(u.Host, "*") {
		return "", false
	}
	switch u.Scheme {
	case "http":
		text = strings.TrimSuffix(text, ":80")
	case "https":
		text = strings.TrimSuffix(text, ":443")
	}
	return text, true
}

// judgeHost reports whether a request has dialled a name of the server, and whether that is one of loopback.
func (w *Web) judgeHost(r *http.Request) (known, loopback bool) {
	host := (&url.URL{Host: r.Host}).Hostname()
	if ip, err := netip.ParseAddr(host); err == nil {
		return true, ip.IsLoopback()
	}
	loopback = strings.EqualFold(host, "localhost")
	return loopback || host != "" && strings.EqualFold(host, w.Host), loopback
}

// judgeOrigin reports whether the page behind a request is heard, and whether it is the server's own. A request without an
// origin comes from no page.
func (w *Web) judgeOrigin(r *http.Request, scheme string) (heard, own bool) {
	origins := r.Header.Values("Origin")
	if len(origins) == 0 {
		return true, true
	}
	origin, valid := ParseOrigin(origins[0])
	if !valid || len(origins) > 1 {
		return false, false
	}
	server, _ := ParseOrigin(scheme + "://" + r.Host)
	return origin == server || slices.Contains(w.Origins, origin), origin == server
}
