package scenario

import (
	"encoding/json"
	"fmt"
	"slices"

	"nervix/controlplane/client"
	"nervix/generated/document"
)

// awaitDocument repeats a statement in a session until its document fits.
func awaitDocument[D any](c *running, s *client.Client, statement string, fits func(*D) bool) (shown *D) {
	c.t.Helper()
	c.must(c.Until(c.ctx, func() error {
		text := completed(c.t, c.ctx, s, statement+" FORMAT JSON;")[0]
		shown = new(D)
		if c.must(json.Unmarshal([]byte(text), shown)); !fits(shown) {
			return fmt.Errorf("%s gives %s", statement, text)
		}
		return nil
	}))
	return shown
}

func trafficOf(shown *document.Traffic, kind, name string) document.PartTraffic {
	return shown.Parts[slices.IndexFunc(shown.Parts, func(p document.PartTraffic) bool { return p.Key == document.Key{Kind: kind, Name: name} })]
}
