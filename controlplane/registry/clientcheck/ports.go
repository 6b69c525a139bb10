package clientcheck

import (
	"regexp"
	"strconv"
	"strings"

	catalogue "nervix/generated/connector"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// portOf finds what stands behind the host of an address, with or without a scheme and a login.
var portOf = regexp.MustCompile(`^(?:[\w+]+://)?(?:[^/]*@)?(?:[\w.-]+|\[[^/]*\]):(\w+)(?:[/?]|$)`)

// checkPorts refuses a setting none of whose addresses has a possible port. Most libraries notice that only when they dial.
func checkPorts(client *model.Client, settings connector.Settings) error {
	for _, entry := range client.Config {
		name := nameOf(client, entry)
		isAddress := catalogue.Addresses[catalogue.Setting{Client: client.Type, Name: name}]
		if isAddress && overruled(client, entry) == "" && !mayConnect(settings.Get(strings.ToLower(entry.Key))) {
			return settings.Invalid(name, "has a port that is no number up to 65535")
		}
	}
	return nil
}

func mayConnect(addresses string) bool {
	for address := range strings.SplitSeq(addresses, ",") {
		found := portOf.FindStringSubmatch(strings.TrimSpace(address))
		if found == nil {
			return true
		}
		if _, err := strconv.ParseUint(found[1], 10, 16); err == nil {
			return true
		}
	}
	return false
}
