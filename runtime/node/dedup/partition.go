package dedup

import "nervix/runtime/partition"

// LiesIn reports whether a saved key belongs to a partition. That of a branched row begins with a mark and the digest of its branch.
func LiesIn(saved []byte, part partition.Part) bool { return len(saved) > 16 && part.Has(saved[1:]) }
