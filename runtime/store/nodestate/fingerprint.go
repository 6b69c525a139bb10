package nodestate

import "encoding/binary"

// Fingerprint tells what saved state means. State that means something else is never read as this one.
type Fingerprint struct {
	// Text says what the state is laid out by: columns, keys, windows and branch. It outlives releases.
	Text string
	// Released is the name that release 1 gave to the same state; nil for none.
	Released []byte
	// Run numbers the runs of a domain for state that counts in one run only; nil for all other state.
	Run *uint64
}

// name is how the header of a place names the fingerprint.
func (m Fingerprint) name() string { return m.withRun([]byte(m.Text)) }

func (m Fingerprint) withRun(name []byte) string {
	if m.Run != nil {
		name = binary.BigEndian.AppendUint64(name[:len(name):len(name)], *m.Run)
	}
	return string(name)
}

// reads reports whether state under a name means this.
func (m Fingerprint) reads(name string) bool {
	return name == m.name() || m.Released != nil && name == m.withRun(m.Released)
}

// ended reports whether state under a name means this in some run.
func (m Fingerprint) ended(name string) bool {
	if m.Run == nil || len(name) < 8 {
		return false
	}
	m.Run = new(binary.BigEndian.Uint64([]byte(name[len(name)-8:])))
	return m.reads(name)
}

// Equal reports whether state of one fingerprint goes on under the other.
func (m Fingerprint) Equal(other Fingerprint) bool { return m.name() == other.name() }
