package commandsearch

import (
	"fmt"
	"regexp"

	"nervix/controlplane/state"
	"nervix/grammar"
)

// declarations returns the requests that create and start a domain. Each route of its junction stamps a record.
func declarations(domain string) []string {
	return []string{"CREATE DOMAIN " + domain + ";", `BEGIN;
CREATE SCHEMA item (stamp STRING);
CREATE SCHEMA stamped (stamp STRING);
CREATE WIRE JSON SCHEMA item_wire MODE STRICT (stamp STRING);
CREATE CODEC item_json FROM WIRE JSON SCHEMA item_wire TO SCHEMA item;
CREATE VHOST local ` + domain + `.test;
CREATE ENDPOINT door ON local PATH '/items' TYPE HTTP;
CREATE RELAY items SCHEMA item UNBRANCHED CAPACITY 1;
CREATE RELAY results SCHEMA stamped UNBRANCHED CAPACITY 1;
CREATE INGESTOR reader FROM ENDPOINT door MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING item_json
  TO items INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE JUNCTION stamper FROM items UNBRANCHED ` + route("first") + `;
COMMIT;`, "START;"}
}

func route(stamp string) string {
	return "TO results SET stamp = '" + stamp + "' FLUSH IMMEDIATE ON MESSAGE ERROR LOG"
}

// counter is one number of the model.
type counter struct{ domain, name string }

// statement is NSPL text with what it adds to the model when it takes effect.
type statement struct {
	text    string
	counter counter
	adds    int
	// immediate statements are never queued.
	immediate bool
}

var begin, commit, revert = statement{text: "BEGIN;"}, statement{text: "COMMIT;"}, statement{text: "REVERT;"}

func start(domain string) statement {
	return statement{text: "START;", counter: counter{domain, "starts"}, adds: 1}
}

// marks finds the names that are counted in stored models.
var marks = regexp.MustCompile(`\b(schema|field|route)_\d+_\d+\b|\bcontested\b`)

// mark returns a statement that leaves a name which no other statement has.
func (u *user) mark(kind, format string) statement {
	u.marks++
	name := fmt.Sprintf("%s_%d_%d", kind, u.number, u.marks)
	return statement{text: fmt.Sprintf(format, name), counter: counter{u.domain, name}, adds: 1}
}

func (u *user) newSchema() statement { return u.mark("schema", "CREATE SCHEMA %s (a I64);") }

// change draws a statement that changes something, or tries to.
func (u *user) change() statement {
	switch u.dice.below(16) {
	case 0, 1:
		return u.mark("field", "ALTER SCHEMA stamped ADD FIELD %s I64 OPTIONAL;")
	case 2, 3, 4:
		return u.mark("route", "ALTER JUNCTION stamper ADD ROUTE "+route("%s")+";")
	case 5:
		return statement{text: fmt.Sprintf("ALTER RELAY items SET CAPACITY %d;", 1+u.dice.below(4))}
	case 6:
		return u.mark("resource", "CREATE RESOURCE %s;")
	case 7:
		return statement{text: "CREATE SCHEMA contested (a I64);", counter: counter{u.domain, "contested"}, adds: 1}
	case 8:
		return statement{text: "DROP SCHEMA contested;", counter: counter{u.domain, "contested"}, adds: -1}
	case 9, 10:
		return start(u.domain)
	case 11:
		return statement{text: "STOP;", counter: counter{u.domain, "stops"}, adds: 1}
	}
	return u.newSchema()
}

func (u *user) newDomain() statement {
	s := u.mark("domain", "CREATE DOMAIN %s;")
	s.counter.domain, s.immediate = "", true
	return s
}

// stored reads the counters from the state.
func stored(view *state.View) map[counter]int {
	counts := map[counter]int{}
	for _, name := range domains {
		counts[counter{"", name}]--
	}
	for _, d := range view.Domains() {
		name, starts := d.Record.Name, int(d.Record.StartVersion)
		counts[counter{"", name}]++
		counts[counter{name, "starts"}], counts[counter{name, "stops"}] = starts, starts
		if d.Running() {
			counts[counter{name, "stops"}]--
		}
		for resource := range view.Resources(name) {
			counts[counter{name, resource}]++
		}
		for _, m := range d.Schedule.Models {
			for _, mark := range marks.FindAllString(grammar.Render(m), -1) {
				counts[counter{name, mark}]++
			}
		}
	}
	return counts
}
