package arrowipc

// The slots that lead to the lists of a schema.
const (
	footerSchema                = 1
	schemaFields, schemaEntries = 1, 2
	fieldChildren, fieldEntries = 5, 6
)

// CheckStream refuses the first message of a stream if its schema, of any types, counts more fields or entries than it has.
// The Arrow module allocates by those counts, and no recover catches a lack of memory.
func CheckStream(data []byte) error {
	schema, _, _, err := message(data, headerSchema)
	if err != nil {
		return err
	}
	return checkCounts(schema, schemaFields, schemaEntries, new(len(data)))
}

// CheckFooter is CheckStream for the footer of a file.
func CheckFooter(data []byte) error {
	if len(data) < 4 {
		return malformed("the footer is empty")
	}
	footer, err := followTable(data, 0)
	if err != nil {
		return err
	}
	schema, err := footer.child(footerSchema)
	if err != nil {
		return err
	}
	return checkCounts(schema, schemaFields, schemaEntries, new(len(data)))
}

// checkCounts checks a schema or a field. Tables may be shared, so left bounds the members of all lists together.
func checkCounts(t table, fieldSlot, entrySlot int, left *int) error {
	_, entries, err := t.vector(entrySlot, 4)
	if err != nil {
		return err
	}
	first, fields, err := t.vector(fieldSlot, 4)
	if *left -= entries + fields; *left < 0 {
		return malformed("too many fields")
	}
	for i := 0; i < fields && err == nil; i++ {
		var field table
		if field, err = followTable(t.data, first+4*i); err == nil {
			err = checkCounts(field, fieldChildren, fieldEntries, left)
		}
	}
	return err
}
