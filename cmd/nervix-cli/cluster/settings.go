package cluster

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/grammar/linebreak"
	"nervix/runtime/text/charset"
)

// SettingsFile is the name of the file with the settings of a node.
const SettingsFile = "server.env"

// Settings are the variables of a server.env.
type Settings map[string]string

// Variable returns the environment twin of a flag of the server.
func Variable(flag string) string {
	return "NERVIX_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// Get returns what the server takes for a flag: the variable, or else the default.
func (s Settings) Get(flag string) string {
	if value := s[Variable(flag)]; value != "" {
		return value
	}
	for _, known := range setting.ServerSettings() {
		if known.Flag == flag {
			return known.Default
		}
	}
	return ""
}

// Environment returns the variables as NAME=value, in the order of their names.
func (s Settings) Environment() (list []string) {
	for _, name := range slices.Sorted(maps.Keys(s)) {
		list = append(list, name+"="+s[name])
	}
	return list
}

var assignment = regexp.MustCompile(`^(?:export\s+)?([A-Za-z_]\w*)\s*=(.*)$`)

// ReadSettings reads the server.env of a node's folder. It takes the syntax that shells and systemd
// share, and expands nothing. The last line of a name wins.
func ReadSettings(folder string) (Settings, error) {
	path := filepath.Join(folder, SettingsFile)
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, (&failure.ReadFailed{Path: path}).WithCause(failure.Safe(err))
	}
	settings := Settings{}
	for i, line := range strings.Split(linebreak.Unify(string(charset.Joined(text))), "\n") {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' || line[0] == ';' {
			continue
		}
		fault := "is not NAME=value"
		if found := assignment.FindStringSubmatch(line); found != nil && !strings.ContainsRune(line, 0) {
			settings[found[1]], fault = unquote(found[2])
		}
		if fault != "" {
			return nil, &failure.InvalidServerEnv{Path: path, Reason: fmt.Sprintf("line %d %s", i+1, fault)}
		}
	}
	return settings, nil
}

// unquote returns a value without its quotes, escapes, outer blanks and comment, or else the fault of its line.
func unquote(text string) (value, fault string) {
	var plain []byte
	var quote byte
	blanks := "" // count only if more of the value follows
	for i := 0; i < len(text); i++ {
		c := text[i]
		switch {
		case quote == 0 && (c == ' ' || c == '\t'):
			blanks += string(c)
			continue
		case quote == 0 && c == '#' && blanks != "":
			return string(plain), ""
		case len(blanks) < i:
			plain = append(plain, blanks...)
		}
		blanks = ""
		switch {
		case quote != 0 && c == quote:
			quote = 0
		case quote == 0 && (c == '"' || c == '\''):
			quote = c
		case c == '\\' && quote != '\'' && i+1 == len(text):
			return "", "ends with a backslash"
		case c == '\\' && (quote == 0 || quote == '"' && strings.IndexByte("\"\\$`", text[i+1]) >= 0):
			i++
			plain = append(plain, text[i])
		default:
			plain = append(plain, c)
		}
	}
	if quote != 0 {
		return "", "has a quote that is not closed"
	}
	return string(plain), ""
}
