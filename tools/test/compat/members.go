package main

import (
	"bytes"
	"encoding/json"
)

// extends reports whether a line is an earlier one, or a JSON object with all its members and further ones.
func extends(was, is string) bool {
	var before, after map[string]json.RawMessage
	if was == is || json.Unmarshal([]byte(was), &before) != nil || json.Unmarshal([]byte(is), &after) != nil {
		return was == is
	}
	for name, value := range before {
		if !bytes.Equal(value, after[name]) {
			return false
		}
	}
	return true
}
