package clientcheck

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	catalogue "nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/grammar/near"
	"nervix/runtime/connector"
)

// Warnings returns the settings of a client that have no effect, each with its path.
func Warnings(m model.Model) (warnings []*failure.SettingWithoutEffect) {
	client, is := m.(*model.Client)
	if !is {
		return nil
	}
	names, closed := catalogue.Names[client.Type]
	last := make(map[string]int, len(client.Config))
	for i, entry := range client.Config {
		last[nameOf(client, entry)] = i
	}
	for i, entry := range client.Config {
		name, w := nameOf(client, entry), failure.SettingWithoutEffect{Client: client.Name, Setting: entry.Key}
		need, needs := catalogue.Needs[catalogue.Setting{Client: client.Type, Name: name}]
		switch {
		case closed && !slices.Contains(names, name):
			w.Reason, w.Suggestion = "Nervix has no such setting for "+client.Type.Text(), nearest(name, names)
		case slices.ContainsFunc(client.Config[i+1:last[name]+1], func(later model.ConfigEntry) bool { return strings.EqualFold(later.Key, entry.Key) }):
			w.Reason = "it is given again, and the last value counts"
		case needs && !met(client, last, need):
			w.Reason = fmt.Sprintf("it needs '%s' to be %s", need.Name, cmp.Or(strings.Join(need.Values, " or "), "set"))
		default:
			if w.Reason = overruled(client, entry); w.Reason == "" {
				continue
			}
		}
		w.Place = failure.AtPath(fmt.Sprintf("config[%d]", i))
		warnings = append(warnings, &w)
	}
	if at, given := last["addr"]; given {
		place := failure.AtPath(fmt.Sprintf("config[%d]", at))
		warnings = slices.Concat(warnings, parameters(client, place), repeatedParameters(client, place))
	}
	return warnings
}

// Unread returns the settings of a client that none of its steps in a graph reads. One without steps has none.
func Unread(graph *registry.Graph, client *model.Client) (warnings []*failure.SettingWithoutEffect) {
	users := graph.Dependents(client.ModelKey())
	for i, entry := range client.Config {
		kind, only := catalogue.Only[catalogue.Setting{Client: client.Type, Name: nameOf(client, entry)}]
		reader, batched := kind.Text(), nameOf(client, entry) == "batch_format"
		if batched {
			reader += " with BATCH"
		}
		reads := func(user model.Key) bool {
			asks := user.Kind == model.KindJoin && kind == model.KindEmitter // a lookup reads the settings of a sink
			return (user.Kind == kind || asks) && (!batched || batches(graph, user))
		}
		if only && len(users) > 0 && !slices.ContainsFunc(users, reads) {
			warnings = append(warnings, &failure.SettingWithoutEffect{
				Client: client.Name, Setting: entry.Key, Place: failure.AtPath(fmt.Sprintf("config[%d]", i)),
				Reason: "only an " + reader + " reads it, and none uses this client",
			})
		}
	}
	return warnings
}

// parameters returns those of the address of a client that have no effect.
func parameters(client *model.Client, place failure.Place) (warnings []*failure.SettingWithoutEffect) {
	outline, err := connector.Outline(planner.Client(client), "")
	if err != nil {
		return nil
	}
	names, judged := connector.Parameters[outline.System]
	if !judged {
		return nil
	}
	settings := connector.SettingsOf(outline)
	addresses := []string{settings.Get("addr")}
	if client.Type == model.ClientTypeNats {
		addresses = strings.Split(addresses[0], ",")
	}
	query := url.Values{}
	for _, address := range addresses {
		maps.Copy(query, connector.ParametersOf(address))
	}
	for _, parameter := range slices.Sorted(maps.Keys(query)) {
		w := &failure.SettingWithoutEffect{Client: client.Name, Setting: parameter, Reason: "Nervix does not read it from an address", Place: place}
		if name, known := names[strings.ToLower(parameter)]; known {
			if settings.Get(name) == "" {
				continue
			}
			w.Reason = "'" + name + "' is given too, and counts in place of this parameter"
		}
		warnings = append(warnings, w)
	}
	return warnings
}

// Text words a warning on one line.
func Text(w *failure.SettingWithoutEffect) string {
	if w.Suggestion == "" {
		return w.Error()
	}
	return w.Error() + "; did you mean '" + w.Suggestion + "'?"
}

// nameOf returns the name under which the spec lists a setting.
func nameOf(client *model.Client, entry model.ConfigEntry) string {
	name := strings.ToLower(entry.Key)
	if family, _, dotted := strings.Cut(name, "."); dotted && slices.Contains(catalogue.Names[client.Type], family+".*") {
		return family + ".*"
	}
	return cmp.Or(catalogue.Aliases[catalogue.Setting{Client: client.Type, Name: name}], name)
}

func met(client *model.Client, last map[string]int, need catalogue.Need) bool {
	at, given := last[need.Name]
	return given && (len(need.Values) == 0 || slices.Contains(need.Values, strings.ToLower(strings.TrimSpace(client.Config[at].Value))))
}

// inAddress are settings of other programs whose place is within the address here.
var inAddress = []string{"host", "port", "user", "username", "password", "database", "dbname", "sslmode", "ssl", "require_ssl", "url", "uri", "address", "dsn"}

// nearest returns the known name that was probably meant; empty for none.
func nearest(name string, known []string) string {
	if found := near.Nearest(name, known); found != "" {
		return found
	}
	at := slices.IndexFunc(known, func(k string) bool {
		return strings.HasPrefix(k, name+"_") || strings.HasPrefix(k, name+".") || strings.HasSuffix(k, "_"+name) ||
			(k == "addr" || k == "endpoint") && slices.Contains(inAddress, name)
	})
	if at < 0 {
		return ""
	}
	return known[at]
}
