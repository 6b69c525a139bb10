package completion

import (
	"slices"
	"strings"

	"nervix/generated/connector"
	"nervix/generated/nspl"
)

// dead reports whether a keyword fits the grammar and can still lead to no statement, because of what
// was written before: the checks behind the grammar refuse it whatever follows.
func (r *reading) dead(word string) bool {
	switch {
	case r.behind(2) == "or" && r.behind(1) == "replace" && r.word(0) == "create" && len(r.c.fragment.Spans) == 3:
		return slices.Contains([]string{"DOMAIN", "PACED", "UNPACED", "USER", "RESOURCE"}, word)
	case word == "IF" && r.within(nspl.NsplParserRULE_dropStatement):
		return slices.Contains(r.words(1), "exists")
	case word == "DISTINCT" && r.behind(1) == "(":
		return r.behind(2) != "count"
	case word == "AS" && r.levels[0].Rule == nspl.NsplParserRULE_call: // where it fits, a cast offers it
		return true
	case r.levels[0].Rule == nspl.NsplParserRULE_nestedType:
		call, _ := r.in(nspl.NsplParserRULE_call)
		return strings.TrimPrefix(r.word(call.Start), "try_") != "json_value"
	case r.within(nspl.NsplParserRULE_mqttSinkMode):
		return r.deadQuality(word)
	case r.within(nspl.NsplParserRULE_mqttMode):
		return word == "ACK" && r.behind(1) != "no" && !r.durable()
	case r.within(nspl.NsplParserRULE_windowExtent):
		return r.deadStep(word)
	case r.within(nspl.NsplParserRULE_conflictAction):
		return word == "UPDATE" && !r.updatable()
	case r.within(nspl.NsplParserRULE_signalingStep, nspl.NsplParserRULE_capture):
		return word == "CAPTURE" && r.severalPrograms()
	case r.within(nspl.NsplParserRULE_quiesceMode):
		return r.deadQuiesce(word)
	}
	return false
}

// deadMark is true for a star as the argument of another function than count.
func (r *reading) deadMark(mark string) bool {
	return mark == "*" && r.levels[0].Rule == nspl.NsplParserRULE_call && r.behind(2) != "count"
}

// deadQuality tells which mode does not fit the quality of service of an MQTT sink.
func (r *reading) deadQuality(word string) bool {
	if r.behind(2) != "qos" {
		return false
	}
	if r.behind(1) == "0" {
		return word == "ACK"
	}
	return word == "RETRY"
}

// durable reports whether an MQTT source keeps what it has not acknowledged.
func (r *reading) durable() bool {
	source, _ := r.in(nspl.NsplParserRULE_mqttSource)
	return !r.follows(source.Start, "session", "clean") && !r.follows(source.Start, "qos", "0")
}

// follows reports whether two words stand one after the other from a token on.
func (r *reading) follows(start int, first, second string) bool {
	for i := start; i+1 < len(r.c.fragment.Spans); i++ {
		if r.word(i) == first && r.word(i+1) == second {
			return true
		}
	}
	return false
}

// deadStep tells which bound of a window's STEP its WIDTH does not have.
func (r *reading) deadStep(word string) bool {
	extent, _ := r.in(nspl.NsplParserRULE_windowExtent)
	words := r.words(extent.Start)
	step := slices.Index(words, "step")
	if step < 0 || slices.Contains(words[step:], "aligned") || r.within(nspl.NsplParserRULE_emitEach) {
		return false
	}
	counted := slices.Contains(words[:step], "messages")
	return word == "MESSAGES" && !counted || word == "DURATION" && counted && step == 3 // WIDTH n MESSAGES alone
}

// words returns the tokens from one on.
func (r *reading) words(start int) []string {
	var words []string
	for i := start; i < len(r.c.fragment.Spans); i++ {
		words = append(words, r.word(i))
	}
	return words
}

// updatable reports whether a sink has columns that conflict. MySQL takes
// no columns: it finds out itself.
func (r *reading) updatable() bool {
	if r.within(nspl.NsplParserRULE_mysqlSink) {
		return true
	}
	sink, _ := r.in(nspl.NsplParserRULE_postgresSink, nspl.NsplParserRULE_mongodbSink)
	words := r.words(sink.Start)
	conflict := slices.Index(words, "conflict")
	return conflict >= 0 && conflict+1 < len(words) && words[conflict+1] == "("
}

// severalPrograms reports whether a WAIT step has more than one program, so that nothing single is
// left to capture.
func (r *reading) severalPrograms() bool {
	step, _ := r.in(nspl.NsplParserRULE_signalingStep)
	words := r.words(step.Start)
	if fail := slices.Index(words, "fail"); fail >= 0 {
		words = words[:fail]
	}
	return slices.Contains(words, ",")
}

// deadQuiesce tells which mode of ON QUIESCE the source does not offer.
func (r *reading) deadQuiesce(word string) bool {
	source := r.source()
	if source == nil {
		return false
	}
	for _, mode := range source.Quiesce {
		if first, _, _ := strings.Cut(mode.Form(), " "); first == word {
			return false
		}
	}
	first := slices.Contains([]string{"SUSPEND", "BUFFER", "DROP", "REJECT"}, word)
	return first && r.behind(1) == "quiesce"
}

// source returns the source of the ingestor that the statement is about; nil when it is not named.
func (r *reading) source() *connector.Source {
	for i := range r.c.fragment.Spans {
		if r.word(i) != "from" {
			continue
		}
		for _, source := range connector.Sources() {
			first, _, _ := strings.Cut(source.Name, " ")
			if strings.EqualFold(first, r.word(i+1)) {
				return source
			}
		}
		return nil
	}
	return nil
}
