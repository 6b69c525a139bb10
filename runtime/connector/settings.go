package connector

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
)

// Settings reads the connection settings of a client. Keys are case-insensitive; of a repeated key
// the last value counts.
type Settings struct {
	client  string
	entries []revision.Setting
}

// SettingsOf returns the settings of a client, which must not be nil.
func SettingsOf(client *revision.Client) Settings { return Settings{client.Name, client.Settings} }

// Get returns the value of a setting, whose name must be in lower case. The value of an absent setting is empty.
func (s Settings) Get(name string) string { return s.spelled(name, nil) }

// spelled is Get for a name that may have one of the prefixes in front, and then dashes for underscores.
func (s Settings) spelled(name string, prefixes []string) string {
	for _, entry := range slices.Backward(s.entries) {
		key := strings.ToLower(entry.Key)
		for _, prefix := range prefixes {
			key = strings.ReplaceAll(strings.TrimPrefix(key, prefix), "-", "_")
		}
		if key == name && name != "" {
			return entry.Value
		}
	}
	return ""
}

// Keys lists the keys in lower case and in the order of the alphabet.
func (s Settings) Keys() (keys []string) {
	for _, entry := range s.entries {
		keys = append(keys, strings.ToLower(entry.Key))
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// Read fills a struct of generated/clientconfig with the settings and their defaults. A connector calls it in its opener and
// its Check. A blank value counts as absent. It fails with failure.ConnectorSetting or failure.ConnectorSettingMissing.
func (s Settings) Read(into clientconfig.Struct) error { return s.ReadFor(clientconfig.AnyStep, into) }

// ReadFor fills a struct of generated/clientconfig for an ingestor or for an emitter, and skips the settings that only the
// other kind of step reads. It fails with failure.ConnectorSetting or failure.ConnectorSettingMissing.
func (s Settings) ReadFor(step clientconfig.Step, into clientconfig.Struct) error {
	for _, field := range into.Fields() {
		if step != clientconfig.AnyStep && cmp.Or(field.Only, step) != step {
			continue
		}
		name, alias := s.spelled(field.Name, field.Prefixes), s.spelled(field.Alias, field.Prefixes)
		if !field.Verbatim {
			name, alias = strings.TrimSpace(name), strings.TrimSpace(alias)
		}
		text := cmp.Or(name, alias, field.Default)
		switch {
		case text == "" && field.Required:
			return s.Missing(field.Name)
		case text != "" && !fill(&field, text):
			return s.Invalid(field.Name, demand(&field))
		}
	}
	return nil
}

// fill gives a field its value, and reports whether the text is one.
func fill(field *clientconfig.Field, text string) bool {
	lower := strings.ToLower(text)
	truth, noTruth := strconv.ParseBool(lower)
	number, noNumber := strconv.ParseInt(text, 10, 64)
	switch into := field.Into.(type) {
	case *string:
		if field.Choices != nil {
			text = cmp.Or(field.Also[lower], lower)
		}
		*into = text
		return field.Choices == nil || slices.Contains(field.Choices, text)
	case *bool:
		*into = truth
		return noTruth == nil
	case **bool:
		*into = &truth
		return noTruth == nil
	case *int:
		*into = int(number)
	case *time.Duration:
		*into = time.Duration(number) * field.Unit
	}
	return noNumber == nil && field.Least <= number && number <= field.Most
}

// demand tells which values a field takes, as a predicate.
func demand(field *clientconfig.Field) string {
	switch last := len(field.Choices) - 1; {
	case last >= 0:
		return "must be " + strings.TrimPrefix(strings.Join(field.Choices[:last], ", ")+" or "+field.Choices[last], " or ")
	case field.Most > 0:
		return fmt.Sprintf("must be a whole number from %d to %d", field.Least, field.Most)
	}
	return "must be true or false"
}

// Require returns the trimmed value of a setting. It fails with failure.ConnectorSettingMissing if the value is blank.
func (s Settings) Require(key string) (string, error) {
	value := strings.TrimSpace(s.Get(key))
	if value == "" {
		return "", s.Missing(key)
	}
	return value, nil
}

// Missing makes the failure of a setting that is needed and absent.
func (s Settings) Missing(key string) error {
	return &failure.ConnectorSettingMissing{Client: s.client, Setting: key}
}

// Invalid returns the failure of a setting with a wrong value. reason continues a sentence about the setting, as in "must be
// true or false", and must not show the value.
func (s Settings) Invalid(key, reason string) error {
	return s.Unusable(key, reason, nil)
}

// Unusable returns the failure of a setting whose value has caused an error. Neither reason nor cause may show the value.
func (s Settings) Unusable(key, reason string, cause error) error {
	return (&failure.ConnectorSetting{Client: s.client, Setting: key, Reason: reason}).WithCause(cause)
}
