package clientcheck

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

var authorizationLine = regexp.MustCompile(`(?im)^\s*authorization:`)

// overruled returns which other setting counts in place of an entry, as a reason; empty if none does.
func overruled(client *model.Client, entry model.ConfigEntry) string {
	given := func(key string) (value string) {
		for _, other := range client.Config {
			if strings.EqualFold(other.Key, key) {
				value = strings.TrimSpace(other.Value)
			}
		}
		return value
	}
	name, value := nameOf(client, entry), strings.TrimSpace(entry.Value)
	on, _ := strconv.ParseBool(value)
	signed, _ := strconv.ParseBool(strings.ToLower(given("rest.sigv4-enabled")))
	catalog := client.Type == model.ClientTypeIcebergRest
	switch kafka := client.Type == model.ClientTypeKafka; {
	case kafka && given(name) != "" && !strings.EqualFold(given(name), value):
		return "'" + name + "' is given too, and counts in its place"
	case kafka && name == "use.latest.version" && on && given("use.schema.id") != "" && given("use.schema.id") != "-1":
		return "'use.schema.id' is given too, and counts in its place"
	case catalog && signed && (name == "token" || name == "credential"):
		return "'rest.sigv4-enabled' is given too, and counts in its place"
	case catalog && name == "token" && given("credential") != "":
		return "'credential' is given too, and counts in its place"
	case name == "headers" && given("authorization") != "" && authorizationLine.MatchString(value):
		return "'authorization' is given too, and counts in place of its line Authorization; its other lines are sent"
	case client.Type == model.ClientTypeSentry && name == "dsn" && anyDSN.MatchString(value) && !sentryDSN.MatchString(value):
		return "Sentry refuses every event unless the key has 32 hexadecimal digits and the project is a number"
	}
	return ""
}

// anyDSN matches what the connector takes and what has no secret. Other servers of Sentry's protocol may take it too.
var (
	anyDSN    = regexp.MustCompile(`^(?i)https?://[^{]+@[^{]+/[^{]+$`)
	sentryDSN = regexp.MustCompile(`^(?i)https?://[0-9a-f]{32}(:.*)?@.+/[0-9]+/*$`)
)

// repeatedParameters returns those to which the address of a client gives different values. MySQL refuses them itself.
func repeatedParameters(client *model.Client, place failure.Place) (warnings []*failure.SettingWithoutEffect) {
	outline, err := connector.Outline(planner.Client(client), "")
	if err != nil || client.Type != model.ClientTypePostgres && client.Type != model.ClientTypeMqtt {
		return nil
	}
	query := connector.ParametersOf(connector.SettingsOf(outline).Get("addr"))
	for _, parameter := range slices.Sorted(maps.Keys(query)) {
		if len(slices.Compact(query[parameter])) > 1 {
			warnings = append(warnings, &failure.SettingWithoutEffect{
				Client: client.Name, Setting: parameter, Reason: "the address gives it several values, and only one of them counts", Place: place,
			})
		}
	}
	return warnings
}

// batches reports whether a step is an emitter with BATCH.
func batches(graph *registry.Graph, step model.Key) bool {
	found, _ := graph.Find(step)
	emitter, is := found.(*model.Emitter)
	return is && emitter.Batch != nil
}
