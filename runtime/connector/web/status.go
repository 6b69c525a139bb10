package web

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// statuses reads a setting that lists some.
func (c *client) statuses(setting, text string) (list []int, err error) {
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		status, err := strconv.Atoi(word)
		if err != nil || status < 300 || status > 599 {
			return nil, c.settings.Invalid(setting, "must be statuses from 300 to 599, with commas between")
		}
		list = append(list, status)
	}
	return list, nil
}

func (s *sink) fails(status int) bool { return slices.Contains(s.failing, status) }

// repeats reports whether an answer leaves open that the records are good. Only a status that speaks of something which
// they have a say in can fail them: gateways and proxies bring their own, so no list of the others is complete.
func (s *sink) repeats(answer *http.Response) bool {
	status := answer.StatusCode
	switch {
	case status/100 == 2 || s.fails(status):
		return false
	case s.postpones(answer):
		return true
	}
	return !blamesContent(status) && (s.plan.Fixed || !blamesTarget(status))
}

// postpones reports whether the user or the server has said that a request with this answer is to be repeated.
func (s *sink) postpones(answer *http.Response) bool {
	return slices.Contains(s.repeated, answer.StatusCode) || answer.Header.Get("Retry-After") != ""
}

func isPage(answer *http.Response) bool {
	return strings.Contains(strings.ToLower(answer.Header.Get("Content-Type")), "html")
}

// blamesTarget reports whether a status concerns the method or the path.
func blamesTarget(status int) bool {
	switch status {
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther,
		http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusGone, http.StatusRequestURITooLong:
		return true
	}
	return false
}

// blamesContent reports whether a status concerns the body or the headers, so that a part of a batch may be taken.
func blamesContent(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusConflict, http.StatusPreconditionFailed, http.StatusRequestEntityTooLarge,
		http.StatusUnprocessableEntity, http.StatusRequestHeaderFieldsTooLarge, http.StatusUnavailableForLegalReasons:
		return true
	}
	return false
}
