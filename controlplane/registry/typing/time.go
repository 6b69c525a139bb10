package typing

import (
	"slices"
	"strconv"
	"strings"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/grammar/quantity"
	"nervix/runtime/text/instant"
)

// constantRule judges a literal argument. It returns the text that the engine gets, or what the argument must be.
type constantRule func(text string) (judged, requirement string)

// constantRules are those of the functions about time, by the index of the argument.
var constantRules = map[function.ID][4]constantRule{
	function.ParseTime:    {1: patternRule(instant.CompileReading), 2: zoneRule},
	function.TryParseTime: {1: patternRule(instant.CompileReading), 2: zoneRule},
	function.FormatTime:   {1: patternRule(instant.CompileWriting), 2: zoneRule},
	function.TimeFloor:    {1: spanRule, 2: zoneRule},
	function.TimeAdd:      {1: spanRule},
	function.TimeSub:      {1: spanRule},
	function.TimeDiff:     {2: spanRule},
	function.DatePart:     {0: partRule(instant.Parts), 2: zoneRule},
	function.DateTrunc:    {0: partRule(instant.Parts[:instant.Second+1]), 2: zoneRule},
	function.DateAdd:      {0: partRule(instant.Parts[:instant.Second+1]), 3: zoneRule},
}

func partRule(names []string) constantRule {
	return func(text string) (string, string) {
		if text = strings.ToLower(text); !slices.Contains(names, text) {
			return "", "one of '" + strings.Join(names, "', '") + "'"
		}
		return text, ""
	}
}

func patternRule(compile func(string) (*instant.Pattern, error)) constantRule {
	return func(text string) (string, string) {
		const requirement = "a pattern in quotes, such as '%Y-%m-%d %H:%M:%S'"
		if text == "" {
			return "", requirement
		}
		if _, err := compile(text); err != nil {
			return "", requirement + ": " + err.Error()
		}
		return text, ""
	}
}

// ZoneRequirement tells what stands where the language takes a time zone.
const ZoneRequirement = "the IANA name of a time zone in quotes, such as 'Europe/Berlin'"

func zoneRule(text string) (string, string) {
	if text == "" {
		return "", ZoneRequirement
	}
	if _, known := instant.LoadZone(text); !known {
		return "", ZoneRequirement + ": this zone is unknown"
	}
	return text, ""
}

// spanRule gives nanoseconds, because the engine does not know the units of the language.
func spanRule(text string) (string, string) {
	span, err := quantity.Duration(text)
	if err != nil || span.Nanoseconds == 0 {
		return "", "a span above zero in quotes, such as '30s', '15m' or '1d'"
	}
	if quantity.IsCalendar(text) {
		return "", "a span of a fixed length, which months and years do not have; date_trunc and date_add take them"
	}
	return strconv.FormatInt(span.Nanoseconds, 10) + "ns", ""
}

// constants judges the patterns, spans and zones of a call and puts what the engine gets in their place.
func (v *visitor) constants(called *function.Function, arguments []Expression) bool {
	ok := true
	for i, rule := range constantRules[called.ID] {
		if rule == nil || i >= len(arguments) {
			continue
		}
		text := "" // no rule accepts it
		if literal, is := arguments[i].(*Constant); is {
			text = literal.Text
		}
		judged, requirement := rule(text)
		if requirement != "" {
			v.report.Add(indexed(v.path, "arguments", i), &failure.ConstantArgument{
				Function: called.Name, Position: strconv.Itoa(i + 1), Requirement: requirement,
			})
			ok = false
		}
		arguments[i] = &Constant{facts: constant(datatype.KindString), Text: judged}
	}
	return ok
}

// timeAdvice names the functions that do for instants what an arithmetic operator does for numbers.
func timeAdvice(rule binaryRule, left, right datatype.Type) string {
	if rule.keepsType && (left.Kind == datatype.KindDatetime || right.Kind == datatype.KindDatetime) {
		return "use time_add(t, '5m'), time_sub(t, '5m') or time_diff(later, earlier, '1s')"
	}
	return ""
}
