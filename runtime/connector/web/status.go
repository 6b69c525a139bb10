package web

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// statuses reads a setting that lists some.
func (c *client) statuses(setting string) (list []int, err error) {
	for word := range strings.FieldsSeq(strings.ReplaceAll(c.text(setting), ",", " ")) {
		status, err := strconv.Atoi(word)
		if err != nil || status < 300 || status > 599 {
			return nil, c.settings.Invalid(setting, "must be statuses from 300 to 599, with commas between")
		}
		list = append(list, status)
	}
	return list, nil
}

func (s *sink) fails(status int) bool { return slices.Contains(s.failing, status) }

// repeats reports whether an answer tells of the server, the address or the login, and not of the records.
func (s *sink) repeats(answer *http.Response) bool {
	status := answer.StatusCode
	switch {
	case status/100 == 2 || s.fails(status):
		return false
	case status >= http.StatusInternalServerError || slices.Contains(s.repeated, status) || answer.Header.Get("Retry-After") != "":
		return true
	}
	switch status {
	case http.StatusUnauthorized, http.StatusPaymentRequired, http.StatusForbidden, http.StatusProxyAuthRequired, http.StatusRequestTimeout,
		http.StatusMisdirectedRequest, http.StatusLocked, http.StatusTooEarly, http.StatusUpgradeRequired, http.StatusTooManyRequests,
		http.StatusUnsupportedMediaType, http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	case http.StatusMovedPermanently, http.StatusFound, http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusGone:
		// They concern method and path. Only a record that has a say in those can be at fault.
		return s.plan.Fixed
	}
	return false
}

// blamesContent reports whether a part of a refused body may be taken.
func blamesContent(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusConflict, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity:
		return true
	}
	return false
}
