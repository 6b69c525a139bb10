package consensus

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// Lineage is what a cluster remembers beside its present members. This package only replicates it.
type Lineage struct {
	// Birth tells the cluster from any other. The first one that commits stays; 0 is none.
	Birth uint64
	// Removals has the last removal of each of the last 1,024 removed nodes, oldest first.
	Removals []Removal
	// Recovery is zero unless Refound has made the cluster. It never changes.
	Recovery Recovery
}

// Recovery tells from which store a cluster was recovered.
type Recovery struct {
	Node string
	// Former is the birth of the lost cluster, and Index what the store had applied of it.
	Former, Index uint64
	UnixMillis    int64
}

// Removal keeps the processes of a node out, up to an incarnation.
type Removal struct {
	Node        string
	Incarnation uint64
}

// Excludes reports whether a removal keeps this process out.
func (l Lineage) Excludes(node string, incarnation uint64) bool {
	return slices.ContainsFunc(l.Removals, func(r Removal) bool { return r.Node == node && incarnation <= r.Incarnation })
}

func (l Lineage) fits() bool {
	return !slices.ContainsFunc(l.Removals, func(r Removal) bool { return len(r.Node) > maxMemberBytes })
}

// extended returns the lineage after a change. It leaves l as it is.
func (l Lineage) extended(by Lineage) Lineage {
	l.Birth = cmp.Or(l.Birth, by.Birth)
	for _, next := range by.Removals {
		if !l.Excludes(next.Node, next.Incarnation) {
			others := slices.DeleteFunc(slices.Clone(l.Removals), func(r Removal) bool { return r.Node == next.Node })
			l.Removals = append(others[max(0, len(others)+1-maxMembers):], next)
		}
	}
	return l
}

// appendLineage ends a record. An empty lineage takes no byte, so a cluster of one stores none.
func appendLineage(b []byte, l Lineage) []byte {
	if l.Birth == 0 && len(l.Removals) == 0 {
		return b
	}
	b = binary.AppendUvarint(binary.BigEndian.AppendUint64(b, l.Birth), uint64(len(l.Removals)))
	for _, r := range l.Removals {
		b = binary.BigEndian.AppendUint64(appendText(b, r.Node), r.Incarnation)
	}
	if r := l.Recovery; r.Former != 0 {
		b = appendText(b, r.Node)
		for _, number := range []uint64{r.Former, r.Index, uint64(r.UnixMillis)} {
			b = binary.BigEndian.AppendUint64(b, number)
		}
	}
	return b
}

func (d *decoder) lineage() (l Lineage) {
	if len(d.rest) == 0 {
		return l
	}
	l.Birth = d.uint64()
	for range d.count(maxMembers) {
		l.Removals = append(l.Removals, Removal{Node: d.text(maxMemberBytes), Incarnation: d.uint64()})
	}
	if l.Birth == 0 && len(l.Removals) == 0 {
		d.fail("an empty lineage is written out")
	}
	if len(d.rest) > 0 {
		l.Recovery = Recovery{Node: d.text(maxMemberBytes), Former: d.uint64(), Index: d.uint64(), UnixMillis: int64(d.uint64())}
		if l.Recovery.Former == 0 {
			d.fail("a recovery names no former cluster")
		}
	}
	return l
}
