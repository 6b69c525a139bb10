package contentcheck

import (
	"fmt"
	"strings"

	"nervix/controlplane/registry/violation"
	catalogue "nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// secrets keeps secrets out of the settings that errors and logs repeat, such as host names.
func secrets(m *model.Client, report *violation.Report) {
	for i, entry := range m.Config {
		setting := catalogue.Setting{Client: m.Type, Name: strings.ToLower(entry.Key)}
		if names, inLogins := connector.NamesSecret(entry.Value); names && !catalogue.Credentials[setting] && !(inLogins && catalogue.URLs[setting]) {
			report.Add(fmt.Sprintf("config[%d]", i), &failure.MisplacedSecret{Client: m.Name, Setting: setting.Name})
		}
	}
}
