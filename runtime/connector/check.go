package connector

import (
	"errors"
	"slices"
	"strings"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/store/content"
)

// Unread replaces each secret and file name in a client that is only checked. Code that would read such a file must skip it.
const Unread = "unread-until-start"

// Check validates the settings of a client without reading a file or making a connection. The control plane calls it when it
// validates a statement. confirmed tells that the step has an ACK mode. A Check refuses the settings that the opener
// refuses, and also a setting that cancels the ACK mode, which the opener accepts so that stored definitions keep running.
// It fails with failure.ConnectorSetting or failure.ConnectorSettingMissing.
type Check = func(client *revision.Client, confirmed bool) error

// Checks has the Check of each source and sink, by its name in spec/connector. The Check is nil for a connector without a client.
type Checks struct {
	Sources, Sinks map[string]Check
	// SourceRules and SinkRules have only the systems that demand more of a step.
	SourceRules, SinkRules map[string]Rules
}

// Rules validate what a step declares beside the settings of its client. Each function may be nil. A reason that they return
// continues a sentence about the name, as in "must not be empty".
type Rules struct {
	// Topic returns why the system never accepts a topic or subject. The reason is empty for a name that may work.
	Topic func(name string) string
	// Name returns why a name never works with a client. clause is the keyword before the name, or Column. The reason is empty
	// for a name that may work.
	Name func(outline *revision.Client, clause, name string) string
	// Catalog judges the second client of a step.
	Catalog Check
	// Claim returns the client ids that a step takes with an outline of its client. No other step can have them.
	Claim func(outline *revision.Client, step string, instances uint64) Claim
}

// Column is the clause that Rules.Name gets for the name of a column in VALUES.
const Column = "a name of VALUES"

// Claim lists the client ids that a step uses at one broker.
type Claim struct {
	// Setting names the setting that the ids come from. Broker is equal for two steps only if they surely reach the same broker.
	Setting, Broker string
	IDs             []string
}

// Meets reports whether two claims have an id in common.
func (c Claim) Meets(other Claim) bool {
	return c.Broker == other.Broker && slices.ContainsFunc(c.IDs, func(id string) bool { return slices.Contains(other.IDs, id) })
}

// NewChecks collects the checks of all sources and sinks.
func NewChecks(set driver.Set[Check, Check]) Checks {
	c := Checks{Sources: map[string]Check{}, Sinks: map[string]Check{}}
	driver.Each(set,
		func(source *driver.Source, check Check) { c.Sources[source.Name] = check },
		func(sink *driver.Sink, check Check) { c.Sinks[sink.Name] = check },
	)
	return c
}

// Outline returns a copy of a client that can be validated on any machine: its templates are expanded, with Unread in place
// of each secret and file. It fails with failure.ClientTemplate or failure.SecretUnavailable if no machine could use the
// client.
func Outline(client *revision.Client, domain string) (*revision.Client, error) {
	outline, err := instantiate(client, func(name string) (string, error) {
		if fault := content.SecretNameFault(name); fault != "" {
			return "", &failure.SecretUnavailable{Secret: name, Domain: domain, Reason: fault}
		}
		return Unread, nil
	}, func() (string, error) { return Unread, nil })
	if err != nil {
		return nil, err
	}
	for i := range outline.Settings {
		setting := &outline.Settings[i]
		if slices.Contains(driver.Files[client.System], strings.ToLower(setting.Key)) && strings.TrimSpace(setting.Value) != "" {
			setting.Value = Unread
		}
	}
	return outline, nil
}

// Judge runs a check on the outline of a client. It ignores the refusal of a setting whose whole value is Unread, because
// the real value may be right.
func Judge(check Check, outline *revision.Client, confirmed bool) error {
	err := check(outline, confirmed)
	if refused, is := errors.AsType[*failure.ConnectorSetting](err); is && strings.TrimSpace(SettingsOf(outline).Get(refused.Setting)) == Unread {
		return nil
	}
	return err
}
