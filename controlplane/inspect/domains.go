package inspect

import (
	"fmt"
	"strings"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// DomainStatus names the status of a domain as people read it: Running, Stopped or Paused.
func DomainStatus(v *state.View, d *record.Domain) string {
	switch {
	case d.Status != record.DomainStatusRunning:
		return "Stopped"
	case v.Paused(d):
		return "Paused"
	}
	return "Running"
}

// Pace names the clock of a domain: PACED or UNPACED.
func Pace(d *record.Domain) string {
	if d.Pace == nil {
		return "UNPACED"
	}
	return "PACED"
}

// DomainLines returns the section [domains] of SHOW CLUSTER STATUS.
func DomainLines(v *state.View) []string {
	var lines []string
	for _, d := range v.Domains() {
		line := fmt.Sprintf("- %s status=%s pace=%s", d.Record.Name, DomainStatus(v, d.Record), Pace(d.Record))
		if steps := d.Record.Pace; steps != nil {
			line += fmt.Sprintf(" period=%s skew=%s", steps.Period.Text, steps.Skew.Text)
		}
		lines = append(lines, line)
	}
	return linesOrNone(lines)
}

// ScheduleLines returns the entries of the section [schedule] of SHOW CLUSTER STATUS.
func ScheduleLines(v *state.View, domains []*state.Domain) []string {
	var lines []string
	for _, d := range domains {
		if len(d.Record.Nodes) == 0 {
			lines = append(lines, fmt.Sprintf("- domain=%s nodes=none", d.Record.Name))
		}
		for _, n := range d.Record.Nodes {
			line := fmt.Sprintf("- domain=%s kind=%s name=%s owner=%s replicas=%s",
				d.Record.Name, kindName(n.Key.Kind), scheduler.Shown(n.Key), orDash(n.Primary), orDash(strings.Join(n.Replicas, ",")))
			if len(n.Listeners) > 0 {
				line += " listeners=" + strings.Join(n.Listeners, ",")
			}
			if holders := v.Holders(d.Record.Name, n.Key); len(n.Replicas) > 0 || len(holders) > 1 {
				line += " holders=" + orDash(strings.Join(holders, ","))
			}
			if len(n.Former) > 0 {
				line += " former=" + strings.Join(n.Former, ",")
			}
			lines = append(lines, line)
		}
	}
	return lines
}

func kindName(kind model.Kind) string {
	return strings.ReplaceAll(strings.ToLower(kind.Text()), " ", "_")
}

func linesOrNone(lines []string) []string {
	if len(lines) == 0 {
		return []string{"- none"}
	}
	return lines
}

// archiving returns a line for each backup and restore that runs, and for each domain that a failed restore has left.
func archiving(v *state.View) (lines []string) {
	for _, d := range v.Domains() {
		if e, known := v.Execution(d.Record.Restoring); d.Record.Restoring != "" && (!known || machine.CommandState(e.State).Terminal()) {
			lines = append(lines, "- the restore of domain '"+d.Record.Name+"' has failed; drop the domain, and restore it again")
		}
	}
	for _, e := range v.Unfinished() {
		switch e.Statement.(type) {
		case *statement.Backup:
			lines = append(lines, "- a backup runs as execution "+e.Reference)
		case *statement.Restore:
			lines = append(lines, fmt.Sprintf("- a restore runs as execution %s, and has applied %d step(s)", e.Reference, e.Restoration.Steps))
		}
	}
	return lines
}
