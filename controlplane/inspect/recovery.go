package inspect

import (
	"fmt"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/state"
	"nervix/generated/message"
)

// recoveryNotice is how long the status tells of a recovery.
const recoveryNotice = 24 * time.Hour

// recovered returns the warnings about a recovery from a lost majority, and the states that it may have taken back.
func (c *Cluster) recovered(view *state.View) (lines []string, older []message.Trouble) {
	r := view.Membership.Recovery
	for _, p := range c.Survivors {
		outcome := "it does not rejoin; recover from it with --recover-cluster %[4]s, or start it with --rejoin-anyway %[4]s"
		if p.Survivor.Anyway {
			outcome = "it rejoins with --rejoin-anyway %[4]s, so the changes in between are lost"
		}
		lines = append(lines, fmt.Sprintf("- node '%s' has survived with index %d, but the cluster was recovered from index %d; "+outcome,
			p.Node, p.Survivor.Index, r.Index, cluster.BirthText(r.Former)))
	}
	at := time.UnixMilli(r.UnixMillis).UTC()
	if r.Former == 0 || c.Now.Sub(at) >= recoveryNotice {
		return lines, nil
	}
	lines = append(lines, fmt.Sprintf("- the cluster was recovered at %s from index %d on node '%s'; later changes of definitions and users are missing",
		at.Format(time.RFC3339), r.Index, r.Node))
	// No survivor can know whether it was still a holder when the cluster was lost.
	for _, held := range view.HeldSince(r.Index) {
		kind := strings.ToLower(held.Key.Kind.Text())
		older = append(older, message.Trouble{
			Domain: held.Domain, Text: fmt.Sprintf("%s '%s' in domain '%s' has its state from before the recovery, so that state may be older", kind, held.Key.Name, held.Domain),
		})
	}
	return lines, older
}
