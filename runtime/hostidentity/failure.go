package hostidentity

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/smithy-go"

	"nervix/generated/failure"
)

// clue finds what may be told of an error of the libraries. They repeat whole answers, which may hold credentials, and
// most of them keep only the text of a cause.
var clue = regexp.MustCompile(strings.Join([]string{
	`(?i:status ?code|response|received|fetch token):? (?P<status>\d{3})\b`,
	`(AADSTS\d+)`,
	`"error": ?"([a-z_]{1,40})"`,
	`(no EC2 IMDS role found|no (?:client|tenant) ID specified|role ARN is not set|isn't assigned to this resource|not defined|holds no token)`,
	`((?:dial tcp|open|x509:) [^\n,"]{1,200})`,
	`(deadline exceeded)`,
}, "|"))

var codeName = regexp.MustCompile(`^[A-Za-z.]{1,64}$`)

func unavailable(c *cloud, err error) error {
	var clues []string
	for _, found := range clue.FindAllStringSubmatch(err.Error(), 4) {
		text := cmp.Or(found[1:]...)
		if found[clue.SubexpIndex("status")] != "" {
			text = "status " + text
		}
		if !slices.Contains(clues, text) {
			clues = append(clues, text)
		}
	}
	if refusal, is := errors.AsType[smithy.APIError](err); is && codeName.MatchString(refusal.ErrorCode()) {
		clues = append(clues, refusal.ErrorCode())
	}
	return &failure.HostIdentityUnavailable{Cloud: c.name, Reason: cmp.Or(strings.Join(clues, ", "), "its environment gives no usable identity")}
}
