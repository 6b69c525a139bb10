// Package text is the codec of formats whose values have no types of their own: CSV, TEXT and FORM.
//
// A value is read as the type of its field says, and nothing is guessed. Lists and documents are spelled as JSON. A
// payload of CSV may hold several rows, and is taken or refused as a whole. CSV and TEXT also encode, one row a record.
// Failures name lines and fields, never values.
package text
