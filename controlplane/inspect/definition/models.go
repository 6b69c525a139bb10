package definition

import (
	"maps"
	"slices"
	"strings"

	"nervix/generated/model"
	wire "nervix/generated/session"
)

// Models lists models and then resources, each kind in the words by which SHOW CREATE and DROP name it.
func Models(models []model.Model, resources map[string]uint64) (result wire.Result) {
	kinds, names := wire.Column{Name: "kind", Type: "STRING"}, wire.Column{Name: "name", Type: "STRING"}
	add := func(key model.Key) {
		kind := strings.ToUpper(key.Kind.Text())
		kinds.Cells, names.Cells = append(kinds.Cells, kind), append(names.Cells, key.Name)
		result.Lines = append(result.Lines, kind+" "+key.Name)
	}
	for _, m := range models {
		add(m.ModelKey())
	}
	for _, name := range slices.Sorted(maps.Keys(resources)) {
		add(model.Key{Kind: model.KindResource, Name: name})
	}
	result.Table = &wire.Table{Rows: uint32(len(result.Lines)), Columns: []wire.Column{kinds, names}}
	return result
}
