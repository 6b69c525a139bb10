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

// Unread stands for a secret or a file in a client that is only checked. Whoever would read the file leaves it out.
const Unread = "unread-until-start"

// Check judges the settings of a client as the opener would, but reads no file and makes no connection. confirmed
// tells that the step has an ACK mode. A Check also refuses a setting that cancels that mode; the opener does not,
// because stored definitions keep running. It fails with failure.ConnectorSetting or failure.ConnectorSettingMissing.
type Check = func(client *revision.Client, confirmed bool) error

// Checks has the Check of each source and sink that runs, by its name in spec/connector. Those without a client have nil.
type Checks struct {
	Sources, Sinks map[string]Check
	// SourceRules and SinkRules have only the systems that demand more of a step.
	SourceRules, SinkRules map[string]Rules
}

// Rules judge a step beside the settings of its client. Each may be nil.
type Rules struct {
	// Topic returns why the system never takes a topic or subject, as a predicate; empty when it may.
	Topic func(name string) string
	// Name returns why the name behind a keyword, or a Column, never works with an outline of the client, as a predicate;
	// empty when it may.
	Name func(outline *revision.Client, clause, name string) string
	// Catalog judges the second client of a step.
	Catalog Check
	// Claim returns the client ids that a step takes with an outline of its client. No other step can have them.
	Claim func(outline *revision.Client, step string, instances uint64) Claim
}

// Column is the clause of the names of VALUES.
const Column = "a name of VALUES"

// Claim is client ids at one broker.
type Claim struct {
	// Setting gives the ids. Broker is the same for two steps only if their ids are sure to meet.
	Setting, Broker string
	IDs             []string
}

// Meets reports whether two claims have an id in common.
func (c Claim) Meets(other Claim) bool {
	return c.Broker == other.Broker && slices.ContainsFunc(c.IDs, func(id string) bool { return slices.Contains(other.IDs, id) })
}

// NewChecks lists the checks of a set.
func NewChecks(set driver.Set[Check, Check]) Checks {
	c := Checks{Sources: map[string]Check{}, Sinks: map[string]Check{}}
	driver.Each(set,
		func(source *driver.Source, check Check) { c.Sources[source.Name] = check },
		func(sink *driver.Sink, check Check) { c.Sinks[sink.Name] = check },
	)
	return c
}

// Outline is Instantiate for any machine: Unread stands for each secret and file. It fails with
// failure.ClientTemplate or failure.SecretUnavailable, where no machine could instantiate the client.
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

// Judge applies a check to an outline. A setting that is all Unread may be right once it is read.
func Judge(check Check, outline *revision.Client, confirmed bool) error {
	err := check(outline, confirmed)
	if refused, is := errors.AsType[*failure.ConnectorSetting](err); is && strings.TrimSpace(SettingsOf(outline).Get(refused.Setting)) == Unread {
		return nil
	}
	return err
}
