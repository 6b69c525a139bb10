package datafile

import (
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/text/instant"
)

// OtherTimes returns the fields of instants that JSON does not spell as RFC 3339: all if a flag names a spelling, and else
// those that show another in some first records. Only they are worth a second pass over each record.
func (in *Input) OtherTimes(fields []revision.WireField, records int) (other []revision.WireField) {
	if in.Format != JSON {
		return nil
	}
	plain := slices.DeleteFunc(slices.Clone(fields), func(f revision.WireField) bool { return !f.RFC3339 || f.Type != revision.WireTypeString })
	if in.Formatted() {
		return plain
	}
	split, values := connector.Splitter{Elements: true}, new(reshaper)
	for ; records > 0 && len(plain) > 0; records-- {
		record, _ := split.Next(in.Text, in.Ended)
		if record == nil {
			break
		}
		plain = slices.DeleteFunc(plain, func(field revision.WireField) bool {
			value, _ := values.member(record, field.Name)
			if _, is := instant.Parse(spelling(value)); is || value == nil || value[0] == 'n' {
				return false
			}
			other = append(other, field)
			return true
		})
	}
	return other
}

// Formatted reports whether a flag names the spelling of times.
func (in *Input) Formatted() bool { return in.options.Times.Format != "" }
