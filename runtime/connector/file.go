package connector

// FilePart tells where the records of a group lie in a file.
type FilePart struct {
	Path string
	// Lines has the number of the first line of each record. Starts has where each of Payloads.Records begins, so that a failure
	// can name its line and column.
	Lines  []int64
	Starts []Start
	// Unordered tells that the records are in no order of time, so that no record makes another late.
	Unordered bool
	// Patient tells that the source reads on without the outcome of this part. See ack.Root.Patient.
	Patient bool
	// Damage is why the rest of the file cannot be read. The group is then one empty record, which the ingestor refuses with this error.
	Damage error
}
