package ledger

import (
	"regexp"
	"slices"
	"strings"
)

// severalNodes matches words that rarely make sense on one node. It catches a forgotten mark and
// does not replace reading the requirement.
var severalNodes = regexp.MustCompile(`(?i)\b(followers?|peers?|replicas?|voters|quorum|gossip|failover|cluster-wide|node-[23]|` +
	`(every|each|all|any|another|other|three) (live |target |cluster )?nodes?|live (nodes|incarnations?)|` +
	`(new|resuming|every) leader|leader (change|loss)|change of leader|leadership|remote (gate|source|placement)s?)\b`)

var (
	issueNumber = regexp.MustCompile(`(?i)\bissues? \d|#\d`)
	replacedBy  = regexp.MustCompile(`Replaced by (\S+)\.`)
	departures  = regexp.MustCompile(`(?s)\n## Departures from the specification\n.*?(\n## |$)`)
)

// Faults returns the rules that a row breaks.
func (r Row) Faults(tests map[string]Test) []string {
	var faults []string
	refuse := func(broken bool, fault string) {
		if broken {
			faults = append(faults, fault)
		}
	}
	for _, name := range r.Tests {
		_, exists := tests[name]
		refuse(!exists, "names "+name+", which does not exist")
	}
	clustered := slices.ContainsFunc(r.Tests, func(name string) bool { return tests[name].StartsCluster })
	words := severalNodes.FindString(r.Requirement)
	refuse(r.Nodes != One && r.Nodes != Several, "needs neither one nor several nodes")
	refuse(r.Status != Replaced && r.Nodes == One && words != "" && !strings.Contains(r.Note, "One node: "), "speaks of '"+words+"' but is marked for one node")
	refuse(r.Status != Shown && r.Status != Open && r.Status != Replaced, "is neither shown, open nor replaced")
	refuse((r.Status == Replaced) != replacedBy.MatchString(r.Note), "must say 'Replaced by ID.' exactly if it is replaced")
	refuse(r.Status == Replaced && len(r.Tests) > 0, "is replaced and names tests")
	refuse(r.Status == Shown && len(r.Tests) == 0, "is shown by no test")
	refuse(r.Status == Shown && r.Nodes == Several && !clustered, "needs several nodes, and none of its tests starts a cluster")
	refuse((r.Status == Open) != strings.Contains(r.Note, "Waits for "), "must say 'Waits for …' exactly while it is open")
	refuse(issueNumber.MatchString(r.Note), "names an issue instead of a feature")
	return faults
}

// Mismatches returns the rules that rows break together, or with the table of departures on the page of the decisions.
func Mismatches(rows []Row, decisions string) (faults []string) {
	listed := requirementID.FindAllString(departures.FindString(decisions), -1)
	shown, worded := map[string]bool{}, map[string]string{}
	for _, r := range rows {
		shown[r.ID] = r.Status == Shown
	}
	for _, r := range rows {
		if strings.Contains(r.Note, "Departs.") != slices.Contains(listed, r.ID) {
			faults = append(faults, r.ID+" must say 'Departs.' exactly if the table of departures names it")
		}
		words := strings.TrimSuffix(r.Requirement, ".")
		switch keeper := replacedBy.FindStringSubmatch(r.Note); {
		case keeper != nil && !shown[keeper[1]]:
			faults = append(faults, r.ID+" is replaced by "+keeper[1]+", which is no shown row")
		case keeper != nil:
		case worded[words] != "":
			faults = append(faults, r.ID+" has the words of "+worded[words]+"; let one replace the other")
		default:
			worded[words] = r.ID
		}
	}
	return faults
}
