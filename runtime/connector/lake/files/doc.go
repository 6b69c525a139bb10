// Package files is the source FROM FILES. Package lake/storage lists and fetches the files, and runtime/codec/file cuts
// them into records.
//
// The records of all files form one log. A version of a file always has the same records, so it is enough to save the
// offset of its first one before any is delivered. That offset is at least the present time in nanoseconds: a state that
// is restored from an older backup must not give other records the offsets that sinks have seen.
//
// After a failed record the source does what it does after a crash: it reads the files that are open again, and passes over
// their settled records. It keeps no payloads.
//
// A file that the store denies is passed over and tried again. It holds the watermark meanwhile, so that its rows are not late.
//
// A finished file is remembered by a digest of its name and version. The tests are in package lake, beside the sinks
// whose files must read back.
//
// Main type: Folders.
package files
