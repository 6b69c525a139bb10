package tabletest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

// Value is a value in JSON that goes into a column of a type. Want is what is stored, or the reason of the refusal.
type Value struct {
	Type       string
	Kinds      []datatype.Kind
	JSON, Want string
}

// Kinds lists the kinds of a Value.
func Kinds(kinds ...datatype.Kind) []datatype.Kind { return kinds }

// Values writes each value between two nulls, which must arrive in any case.
func (s *Subject) Values(t *testing.T, values []Value) {
	for _, v := range values {
		t.Run(v.Type+" "+v.JSON, func(t *testing.T) {
			name := s.Create(t, "k int, v "+v.Type)
			sink := s.Open(t, Target{Table: name, Columns: []revision.Field{Column("k", datatype.KindI32), Column("v", v.Kinds...)}})
			reasons := sink.Reasons("[1,2,3]", "[null,"+v.JSON+",null]")
			stored := s.Must(t, "SELECT v FROM "+name+" ORDER BY k")
			if reasons[1] != "" {
				require.Equal(t, []string{"", v.Want, ""}, reasons)
				require.Equal(t, []string{"NULL", "NULL"}, stored)
				return
			}
			require.Equal(t, []string{"NULL", v.Want, "NULL"}, stored)
		})
	}
}
