package mqtt

import (
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// claimedInstances bounds the ids that are compared for one ingestor.
const claimedInstances = 256

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	d, err := newDialer(client, nil)
	if err != nil || d.tls != nil {
		return err
	}
	settings := connector.SettingsOf(client)
	return settings.CheckPlain(settings.Get("addr"), "mqtts")
}

// SourceRules are those of ingestors.
func SourceRules() connector.Rules {
	return connector.Rules{Topic: filterFault, Claim: func(outline *revision.Client, _ string, instances uint64) connector.Claim {
		return claim(outline, func(d *dialer) (setting string, ids []string) {
			for n := range int(min(max(instances, 1), claimedInstances)) {
				ids = append(ids, numbered(d.clientID, n))
			}
			return "client_id", ids
		})
	}}
}

// SinkRules are those of emitters.
func SinkRules() connector.Rules {
	return connector.Rules{Topic: topicFault, Claim: func(outline *revision.Client, emitter string, _ uint64) connector.Claim {
		return claim(outline, func(d *dialer) (string, []string) {
			setting, id := d.givenEmitterID(emitter)
			return setting, []string{id}
		})
	}}
}

// claim returns the ids that the settings give; those that are made up never meet. Some brokers keep the ids of each
// user apart, and a user in a secret is known to be the same only within one client.
func claim(outline *revision.Client, given func(*dialer) (setting string, ids []string)) connector.Claim {
	d, err := newDialer(outline, nil)
	if err != nil {
		return connector.Claim{}
	}
	setting, ids := given(d)
	ids = slices.DeleteFunc(ids, func(id string) bool { return id == "" || strings.Contains(id, connector.Unread) })
	user := strings.ReplaceAll(d.login.Username(), connector.Unread, "secret of "+outline.Name)
	return connector.Claim{Setting: setting, Broker: user + "@" + strings.ToLower(d.address), IDs: ids}
}
