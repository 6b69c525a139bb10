package codec

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
)

func TestABurstGetsItsRoomInOneStep(t *testing.T) {
	c, err := NewColumns(&revision.Schema{Fields: []revision.Field{{Name: "s", Type: datatype.Type{Kind: datatype.KindString}}}})
	require.NoError(t, err)
	// fill makes a batch, and returns how often its text got room, and how much in the end.
	fill := func(rows int) (steps, room int) {
		for range rows {
			row, columns := c.Begin()
			text := &columns[0]
			text.Text = strconv.AppendInt(text.Text, int64(100_000+row), 10)
			require.True(t, text.EndText(row))
			if c.Commit(); cap(text.Text) != room {
				steps, room = steps+1, cap(text.Text)
			}
		}
		made, _ := c.Finish()
		for row := range rows {
			require.Equal(t, strconv.Itoa(100_000+row), made[0].ValueStr(row))
		}
		return steps, room
	}
	fill(1280)
	fill(128)
	steps, _ := fill(1280)
	require.Equal(t, 2, steps)

	fill(100_000)
	fill(10)
	_, room := fill(20)
	require.Less(t, room, 2000)
}
