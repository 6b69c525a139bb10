package amazon

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
)

var (
	regionName = regexp.MustCompile(`^[\w-]{1,63}$`)
	// regionOfHost also finds it in the names of private endpoints, and in the old form REGION.queue.amazonaws.com.
	regionOfHost = regexp.MustCompile(`(?:^|\.)([a-z]{2,4}(?:-[a-z]+)+-\d+)\.(?:\w+\.)?(?:amazonaws\.(?:com|com\.cn|eu)|api\.aws|api\.amazonwebservices\.com\.cn)\.?$`)
	roleName     = regexp.MustCompile(`^arn:[\w-]+:iam::\d+:role/\S+$`)
)

// Region returns the setting region, or else what the host of an endpoint tells.
func Region(settings connector.Settings, given, host string) (string, error) {
	if found := regionOfHost.FindStringSubmatch(strings.ToLower(host)); found != nil {
		given = cmp.Or(given, found[1])
	}
	if given != "" && !regionName.MatchString(given) {
		return "", settings.Invalid("region", "is no name such as eu-west-1")
	}
	return cmp.Or(given, "us-east-1"), nil
}

// Credentials returns the login of a client; nil if it has none. The host is not asked before the first use.
func Credentials(settings connector.Settings, host connector.HostIdentity, keys clientconfig.KeysGroup, role clientconfig.RoleGroup) (aws.CredentialsProviderFunc, error) {
	switch stored := keys != (clientconfig.KeysGroup{}); {
	case role.HostIdentity && stored:
		return nil, settings.Invalid("host_identity", "cannot stand beside a stored key")
	case role.HostIdentity && role.RoleArn != "" && !roleName.MatchString(role.RoleArn):
		return nil, settings.Invalid("role_arn", "is no name such as arn:aws:iam::123456789012:role/writer")
	case role.HostIdentity:
		return func(ctx context.Context) (aws.Credentials, error) {
			lent, err := host.Amazon(ctx, role.RoleArn, role.RoleExternalID)
			return aws.Credentials{AccessKeyID: lent.ID, SecretAccessKey: lent.Secret, SessionToken: lent.SessionToken}, err
		}, nil
	case !stored:
		return nil, nil
	case keys.AccessKeyID == "":
		return nil, settings.Missing("access_key_id")
	case keys.SecretAccessKey == "":
		return nil, settings.Missing("secret_access_key")
	}
	return func(context.Context) (aws.Credentials, error) {
		return aws.Credentials{AccessKeyID: keys.AccessKeyID, SecretAccessKey: keys.SecretAccessKey, SessionToken: keys.SessionToken}, nil
	}, nil
}

// Signer returns what signs a complete request to a service with SigV4.
func Signer(credentials aws.CredentialsProvider, service, region string) func(request *http.Request, body []byte) error {
	signer := v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = service == "s3" })
	return func(request *http.Request, body []byte) error {
		keys, err := credentials.Retrieve(request.Context())
		if err != nil {
			return err
		}
		sum := sha256.Sum256(body)
		digest := hex.EncodeToString(sum[:])
		request.Header.Set("X-Amz-Content-Sha256", digest)
		return signer.SignHTTP(request.Context(), keys, request, digest, service, region, time.Now())
	}
}
