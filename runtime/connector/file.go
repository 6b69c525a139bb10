package connector

// FilePart tells where the records of a group lie in a file.
type FilePart struct {
	Path string
	// Lines has the first line of each record, and Starts lets the failures of Payloads.Records name theirs.
	Lines  []int64
	Starts []Start
	// Unordered is that of a Position.
	Unordered bool
	// Patient tells that the source reads on without the outcome of this part. See ack.Root.Patient.
	Patient bool
	// Damage is why the rest of the file cannot be read. The group is then one empty record, which is refused for it.
	Damage error
}
