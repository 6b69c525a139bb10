package clientsuite

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheJudgeObjects(t *testing.T) {
	const anything = "Unknown Failed NotAdmitted refusal repeat disorder"
	// A history has the rows that arrive, and the answers to waits, in their order.
	for _, c := range []struct{ history, tolerated, objection string }{
		{"0 1 2, ok, -1 3, 4 5, ok", "", ""},
		{"0 1 2, ok, 3 5, ok", anything, "the batches [1] are Completed, and rows of them had not arrived"},
		{"ok, 0 1 2", anything, "the batches [0] are Completed, and rows of them had not arrived"},
		{"error NotAdmitted --", "NotAdmitted", ""},
		{"error NotAdmitted --, 1", anything, "row 1 has arrived, and was not admitted"},
		{"0 1 2, ok, 3", anything, "row 3 has arrived, and was not admitted"},
		{"error Unknown --, 3 4 5, ok, 0", "Unknown", ""},
		{"error Unknown --", "repeat", "Unknown: batch 0"},
		{"0 1 2, 2, ok", "Unknown", "repeat: row 2"},
		{"3 4 5, 0 1 2, ok, ok", "repeat", "disorder: row 2 behind 5"},
	} {
		l := &load{ended: make(chan struct{})}
		for event := range strings.SplitSeq(c.history, ", ") {
			if event == "ok" || strings.HasPrefix(event, "error") {
				l.conclude(answer(event))
			} else {
				l.arrived = append(l.arrived, numbers(strings.Fields(event))...)
			}
		}
		close(l.ended)
		if err := l.judge(strings.Fields(c.tolerated)); c.objection == "" {
			assert.NoError(t, err, c.history)
		} else {
			assert.EqualError(t, err, c.objection, c.history)
		}
	}
}

func TestAStepTakesOnlyItsAnswer(t *testing.T) {
	for _, c := range []struct {
		answer   answer
		expected string
		meets    bool
	}{
		{"ok 1 2", "", true},
		{"ok 1 2", "1 2", true},
		{"ok 1 2", "1", false},
		{"ok", "error", false},
		{"error Unknown batch_unknown -- text", "error Unknown", true},
		{"error Unknown batch_unknown -- text", "", false},
		{"error Unknown -- not NotAdmitted", "error NotAdmitted", false},
		{"lost -- no answer in time", "error", false},
	} {
		assert.Equal(t, c.meets, c.answer.meets(strings.Fields(c.expected)), "%s => %s", c.answer, c.expected)
	}
}
