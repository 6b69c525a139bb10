package bounds

import (
	"fmt"
	"reflect"
	"slices"

	"nervix/generated/canonical"
	"nervix/generated/failure"
	"nervix/generated/statement"
)

// longLists returns a failure for every list of a statement that the stored form cannot hold, at its first item too many.
func longLists(s statement.Statement) (faults []error) {
	walk(rootOf(s), nil, func(path []any, part any) {
		value := reflect.ValueOf(part).Elem()
		for i := range value.NumField() {
			if list := value.Field(i); list.Kind() == reflect.Slice && list.Len() > canonical.MaxElements {
				place := failure.AtPath(pathText(slices.Concat(path, []any{value.Type().Field(i).Name, canonical.MaxElements})))
				requirement := fmt.Sprintf("must not exceed %d items", canonical.MaxElements)
				faults = append(faults, &failure.OutOfRange{Subject: "a list", Requirement: requirement, Place: place})
			}
		}
	})
	return faults
}
