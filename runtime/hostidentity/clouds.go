package hostidentity

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"cloud.google.com/go/compute/metadata"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/azidentity"
	"github.com/aws/aws-sdk-go-v2/aws"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/endpointcreds"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"
	"github.com/aws/smithy-go/logging"
	"golang.org/x/oauth2"
	googleauth "golang.org/x/oauth2/google"

	"nervix/runtime/connector"
)

type cloud struct {
	name string
	// suffixes end the names of hosts whose requests only the cloud itself sees.
	suffixes []string
	// fetch makes its library objects anew, so that none remembers a failure or a file.
	fetch func(context.Context, login) (pass, error)
}

var (
	amazon = &cloud{name: "Amazon", fetch: fetchAmazon}
	google = &cloud{name: "Google", fetch: fetchGoogle, suffixes: []string{".googleapis.com"}}
	azure  = &cloud{name: "Azure", fetch: fetchAzure, suffixes: []string{
		".blob.core.windows.net", ".blob.core.usgovcloudapi.net", ".blob.core.chinacloudapi.cn", ".blob.storage.azure.net", ".blob.fabric.microsoft.com",
	}}
)

func (c *cloud) owns(to *url.URL) bool {
	host := strings.ToLower(to.Hostname())
	// Behind a % an address of IPv6 may have any text.
	return to.Scheme == "https" && !strings.ContainsAny(host, ":%") && slices.ContainsFunc(c.suffixes, func(suffix string) bool { return strings.HasSuffix(host, suffix) })
}

// web keeps no connection, because logins are rare.
var web = &http.Client{Timeout: patience, Transport: &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}}

func fetchAmazon(ctx context.Context, wanted login) (pass, error) {
	// AWS_CA_BUNDLE needs a client of this type.
	client := awshttp.NewBuildableClient().WithTimeout(patience).WithTransportOptions(func(t *http.Transport) { t.DisableKeepAlives = true })
	loaded, err := config.LoadDefaultConfig(ctx,
		config.WithHTTPClient(client), config.WithLogger(logging.Nop{}), config.WithDefaultRegion("us-east-1"),
		config.WithRetryer(func() aws.Retryer { return aws.NopRetryer{} }),
		config.WithEndpointCredentialOptions(func(o *endpointcreds.Options) { o.HTTPClient = client }))
	if err != nil {
		return pass{}, err
	}
	provider := loaded.Credentials
	if wanted.name != "" {
		provider = stscreds.NewAssumeRoleProvider(sts.NewFromConfig(loaded), wanted.name, func(o *stscreds.AssumeRoleOptions) {
			o.RoleSessionName, o.Duration = wanted.session, time.Hour
			if wanted.externalID != "" {
				o.ExternalID = &wanted.externalID
			}
		})
	}
	keys, err := provider.Retrieve(ctx)
	return pass{keys: connector.AmazonKeys{ID: keys.AccessKeyID, Secret: keys.SecretAccessKey, SessionToken: keys.SessionToken}, expires: keys.Expires}, err
}

// fetchGoogle asks the metadata server itself. The library would probe for one first, and if a new pod's server were
// not yet ready, believe for the life of the process that there is none.
func fetchGoogle(ctx context.Context, _ login) (pass, error) {
	const scope = "https://www.googleapis.com/auth/cloud-platform"
	if os.Getenv("GOOGLE_APPLICATION_CREDENTIALS") != "" {
		found, err := googleauth.FindDefaultCredentials(context.WithValue(ctx, oauth2.HTTPClient, web), scope)
		if err != nil {
			return pass{}, err
		}
		token, err := found.TokenSource.Token()
		if err != nil {
			return pass{}, err
		}
		return pass{token: token.AccessToken, expires: token.Expiry}, nil
	}
	answer, err := metadata.NewClient(web).GetWithContext(ctx, "instance/service-accounts/default/token?scopes="+url.QueryEscape(scope))
	if err != nil {
		return pass{}, err
	}
	var token oauth2.Token
	if json.Unmarshal([]byte(answer), &token) != nil || token.AccessToken == "" {
		return pass{}, errors.New("the answer holds no token")
	}
	return pass{token: token.AccessToken, expires: time.Now().Add(time.Duration(token.ExpiresIn) * time.Second)}, nil
}

// fetchAzure does without the library's default chain, which runs the command-line programs of developers.
func fetchAzure(ctx context.Context, wanted login) (_ pass, err error) {
	options := azcore.ClientOptions{Transport: web, Retry: policy.RetryOptions{MaxRetries: -1}}
	var credential azcore.TokenCredential
	if os.Getenv("AZURE_FEDERATED_TOKEN_FILE") != "" {
		// The operator names the authority, so no other one needs to vouch for it.
		credential, err = azidentity.NewWorkloadIdentityCredential(
			&azidentity.WorkloadIdentityCredentialOptions{ClientOptions: options, ClientID: wanted.name, DisableInstanceDiscovery: true})
	} else {
		managed := azidentity.ManagedIdentityCredentialOptions{ClientOptions: options}
		if id := cmp.Or(wanted.name, os.Getenv("AZURE_CLIENT_ID")); id != "" {
			managed.ID = azidentity.ClientID(id)
		}
		credential, err = azidentity.NewManagedIdentityCredential(&managed)
	}
	if err != nil {
		return pass{}, err
	}
	token, err := credential.GetToken(ctx, policy.TokenRequestOptions{Scopes: []string{"https://storage.azure.com/.default"}})
	return pass{token: token.Token, expires: token.ExpiresOn}, err
}
