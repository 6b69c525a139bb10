package dedup

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/xxh3"
	"pgregory.net/rapid"
)

// The queue with its index agrees with a plain map at every step.
func TestRecentKeysAgainstMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		recent := NewKeys()
		recent.next = math.MaxUint32 - 20 // the numbers outgrow what the index keeps of them
		recent.oldest, recent.last().first = recent.next, recent.next
		model := map[string]int64{}
		numbers := map[string]uint64{}
		now := int64(0)
		for range rapid.IntRange(1, 200).Draw(t, "steps") {
			now += rapid.Int64Range(0, 3).Draw(t, "time")
			key := rapid.StringMatching(`(\x01b{15}[ab])?([a-h]{1,2}|i{5,20})`).Draw(t, "key")
			switch rapid.IntRange(0, 9).Draw(t, "action") {
			case 0:
				horizon := now - rapid.Int64Range(0, 10).Draw(t, "age")
				recent.expire(horizon)
				for known, seen := range model {
					if seen <= horizon {
						delete(model, known)
					}
				}
			case 1:
				if _, known := model[key]; known {
					recent.remove(numbers[key])
					delete(model, key)
				}
			case 2:
				recent.turn()
			default:
				number, inserted := recent.insert(split([]byte(key)), now)
				_, known := model[key]
				require.Equal(t, !known, inserted, key)
				if inserted {
					model[key], numbers[key] = now, number
				}
			}
		}
	})
}

// A history of constant length reuses its memory.
func TestRecentKeysSteadyMemory(t *testing.T) {
	const length, key = 20_000, 26
	recent, next := NewKeys(), uint64(0)
	add := func(count int) {
		for range count {
			text := fmt.Appendf(nil, "%0*d", key, next)
			recent.expire(int64(next) - length)
			if _, fresh := recent.insert(split(text), int64(next)); !fresh {
				t.Fatal("a new key is known")
			}
			next++
		}
	}
	add(10 * length)
	require.Equal(t, length, recent.Len())
	require.Less(t, recent.Size(), int64(100*length))
}

func TestIndexShrinksAfterABurst(t *testing.T) {
	const burst, left = 100_000, 100
	k := NewKeys()
	for i := range int64(burst) {
		k.insert(split(fmt.Append(nil, i)), i)
	}
	k.expire(burst - left - 1)
	require.Equal(t, keptIndex, len(k.index))
	for i := burst - 2*left; i < burst; i++ {
		_, inserted := k.insert(split(fmt.Append(nil, i)), burst)
		require.Equal(t, i < burst-left, inserted)
	}
}

// The collector lets the process grow to two and a half times of this. The index has just doubled.
func TestBranchedIntegerTakesThirtyBytes(t *testing.T) {
	const count = usedSlots<<15 + 1
	k := NewKeys()
	for i := range count {
		tenant := i % 1000
		k.insert(key{&digest{byte(tenant), byte(tenant >> 8)}, []byte{1, byte(i), byte(i >> 8), byte(i >> 16), 8: 0}}, int64(i/100))
	}
	require.Equal(t, count, k.Len())
	require.LessOrEqual(t, k.Size(), int64(31*count))
}

func TestKeysBeyondTheBoundsOfAPageKeepTheirSavedForm(t *testing.T) {
	var saved []string
	for i := range 2*pageBranches + 10 {
		branch := xxh3.Hash128(fmt.Append(nil, i)).Bytes()
		saved = append(saved, "\x01"+string(branch[:])+"same")
	}
	saved = append(saved, "\x00"+strings.Repeat("x", 2*pageText), "\x00same", saved[0]+"more")
	k := NewKeys()
	for _, fresh := range []bool{true, false} {
		for i, text := range saved {
			number, inserted := k.insert(split([]byte(text)), int64(i/3))
			require.True(t, number == uint64(i) && inserted == fresh, i)
		}
	}
	table, _, err := k.Capture(true).Tables()
	require.NoError(t, err)
	require.Equal(t, strings.Join(saved, ""), string(table.Columns[1].(*array.List).ListValues().(*array.Uint8).Uint8Values()))
	for i, seen := range table.Integers(0) {
		require.EqualValues(t, i/3, seen)
	}
	k.Rewind(5)
	k.expire(5)
	require.Zero(t, k.Len())
	require.Zero(t, k.filled)
}
