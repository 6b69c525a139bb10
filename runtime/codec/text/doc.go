// Package text is the codec of formats whose values have no types of their own: CSV, TEXT and FORM.
//
// A value is read as the type of its field says, and nothing is guessed. Lists and documents are spelled as JSON. A
// payload of CSV may hold several rows, and is taken or refused as a whole. CSV and TEXT also encode, one row a record.
// Failures name lines and fields, never values.
//
// The package also makes the values of the cells of other tables. Usual writes those on which all spellings agree. For a
// codec of JSON, AppendJSON takes the others, with the caller's spellings of instants, and PlainNumber with its decimal mark.
package text
