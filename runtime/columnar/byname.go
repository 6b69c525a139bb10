package columnar

import "github.com/apache/arrow-go/v18/arrow"

// ByName gives rows other fields. Each takes the column of its name and type, and a new one is null. It is false when
// a null could enter a field that takes none.
func ByName(columns []arrow.Array, rows int, from, to []arrow.Field) ([]arrow.Array, bool) {
	places := make(map[string]int, len(from))
	for i := range from {
		places[from[i].Name] = i
	}
	arranged := make([]arrow.Array, len(to))
	for i := range to {
		at, exists := places[to[i].Name]
		switch exists = exists && arrow.TypeEqual(from[at].Type, to[i].Type); {
		case !exists && to[i].Nullable:
			arranged[i] = Nulls(to[i].Type, rows)
		case exists && (to[i].Nullable || !from[at].Nullable):
			arranged[i] = columns[at]
		default:
			return nil, false
		}
	}
	return arranged, true
}
