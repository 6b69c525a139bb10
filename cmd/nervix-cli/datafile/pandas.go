package datafile

import (
	"encoding/json"
	"strings"
)

// tellOfPandas names what pandas itself would read otherwise.
func (in *Input) tellOfPandas(description string) {
	var frame struct {
		Indexes []struct{ Kind, Name string } `json:"index_columns"`
		Columns []struct {
			Name string `json:"field_name"`
			Type string `json:"numpy_type"`
		}
	}
	_ = json.Unmarshal([]byte(description), &frame) // An index that is stored as a column is a text here, and is passed over.
	for _, index := range frame.Indexes {
		if index.Kind == "range" && index.Name != "" {
			in.notice(signPandasIndex, index.Name)
		}
	}
	for _, column := range frame.Columns {
		if strings.HasPrefix(column.Type, "period[") {
			in.notice(signPandasPeriod, column.Name, column.Type)
		}
	}
}
