package scenario

import (
	"cmp"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/connector"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/sqs/sqstest"
)

// sightings is a set of texts.
type sightings struct{ sync.Map }

func (s *sightings) add(parts ...string) { s.Store(strings.Join(parts, " "), true) }

func (s *sightings) all() []string {
	var texts []string
	s.Range(func(text, _ any) bool {
		texts = append(texts, text.(string))
		return true
	})
	slices.Sort(texts)
	return texts
}

var credentialScope = regexp.MustCompile(`([\w-]+)/\d{8}/([\w/-]+)/aws4_request`)

// signer returns the key, region and service of a signature, and any other login as it is.
func signer(login string) string {
	if found := credentialScope.FindStringSubmatch(login); found != nil {
		return found[1] + "/" + found[2]
	}
	return login
}

// issuers plays every service that gives credentials. The name of each key and token tells the way by which it came.
type issuers struct {
	plain, secure *httptest.Server
	folder        string
	asked         sightings
}

func newIssuers(t *testing.T, refusing bool) *issuers {
	i, routes, expiry := &issuers{folder: t.TempDir()}, http.NewServeMux(), time.Now().Add(time.Hour).UTC().Format(time.RFC3339)
	answer := func(pattern string, text func(r *http.Request) string) {
		routes.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("X-Aws-Ec2-Metadata-Token-Ttl-Seconds", "300")
			fmt.Fprint(w, text(r))
		})
	}
	token := func(name string) string {
		return fmt.Sprintf(`{"access_token":%q,"token_type":"Bearer","expires_in":3600}`, name)
	}
	keys := func(name string) string {
		return fmt.Sprintf(`{"Code":"Success","AccessKeyId":%q,"SecretAccessKey":"hunter2","Token":"session","Expiration":%q}`, name, expiry)
	}
	answer("POST /{$}", func(r *http.Request) string {
		name := r.FormValue("WebIdentityToken")
		if name == "" {
			by, _, _ := strings.Cut(signer(r.Header.Get("Authorization")), "/")
			name = by + "-as-" + r.FormValue("RoleSessionName") + "-" + r.FormValue("ExternalId")
		}
		return fmt.Sprintf("<%[1]sResponse><%[1]sResult><Credentials><AccessKeyId>%s</AccessKeyId><SecretAccessKey>hunter2</SecretAccessKey>"+
			"<SessionToken>session</SessionToken><Expiration>%s</Expiration></Credentials></%[1]sResult></%[1]sResponse>", r.FormValue("Action"), name, expiry)
	})
	answer("GET /container", func(r *http.Request) string { return keys("container-" + r.Header.Get("Authorization")) })
	answer("PUT /latest/api/token", func(*http.Request) string { return "hop" })
	answer("GET /latest/meta-data/iam/security-credentials/{$}", func(*http.Request) string { return "instance" })
	answer("GET /latest/meta-data/iam/security-credentials/instance", func(*http.Request) string { return keys("instance") })
	answer("GET /computeMetadata/v1/instance/service-accounts/default/token", func(*http.Request) string { return token("google") })
	answer("POST /google", func(r *http.Request) string { return token("google-" + r.FormValue("subject_token")) })
	answer("GET /managed", func(r *http.Request) string { return token("azure-" + r.FormValue("client_id")) })
	answer("GET /tenant/v2.0/.well-known/openid-configuration", func(*http.Request) string {
		return fmt.Sprintf(`{"issuer":"%s/v2.0","authorization_endpoint":"%[1]s/authorize","token_endpoint":"%[1]s/token"}`, i.secure.URL+"/tenant")
	})
	answer("POST /tenant/token", func(r *http.Request) string {
		return token("azure-" + r.FormValue("client_id") + "-" + r.FormValue("client_assertion"))
	})
	answer("POST /oidc", func(*http.Request) string { return token("oidc") })
	serve := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if i.asked.add(r.URL.Path); refusing {
			http.Error(w, `{"error":"invalid_client","error_description":"hunter2"}`, http.StatusForbidden)
		} else {
			routes.ServeHTTP(w, r)
		}
	})
	i.plain, i.secure = httptest.NewServer(serve), httptest.NewTLSServer(serve)
	t.Cleanup(i.plain.Close)
	t.Cleanup(i.secure.Close)
	account, err := json.Marshal(map[string]any{
		"type": "external_account", "audience": "a", "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
		"token_url": i.plain.URL + "/google", "credential_source": map[string]string{"file": filepath.Join(i.folder, "token")},
	})
	require.NoError(t, err)
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: i.secure.Certificate().Raw})
	for name, content := range map[string][]byte{"token": []byte("pod"), "google.json": account, "ca.pem": authority} {
		require.NoError(t, os.WriteFile(filepath.Join(i.folder, name), content, 0o600))
	}
	return i
}

// environment inherits nothing, and names every address. A request to any other would end at a proxy that fails the test.
// The web identity of Amazon ignores the general AWS_ENDPOINT_URL. In the further variables, $DIR and $URL are those of the issuers.
func (i *issuers) environment(t *testing.T, further string) []string {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("the server wanted to reach %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(proxy.Close)
	variables := strings.Fields(`HOME=$DIR HTTP_PROXY=$PROXY HTTPS_PROXY=$PROXY SSL_CERT_FILE=$DIR/ca.pem
		AWS_REGION=eu-west-1 AWS_ENDPOINT_URL_STS=$URL AWS_EC2_METADATA_SERVICE_ENDPOINT=$URL GCE_METADATA_HOST=$HOST
		AZURE_AUTHORITY_HOST=$SECURE IDENTITY_ENDPOINT=$URL/managed IDENTITY_HEADER=h ` + further)
	values := map[string]string{"DIR": i.folder, "URL": i.plain.URL, "HOST": i.plain.Listener.Addr().String(), "SECURE": i.secure.URL, "PROXY": proxy.URL}
	for n, variable := range variables {
		variables[n] = os.Expand(variable, func(name string) string { return values[name] })
	}
	return variables
}

// clouds has a destination of each kind, and notes the logins that arrive there.
type clouds struct {
	store  *laketest.Cloud
	queues *sqstest.Service
	broker *kfake.Cluster
	logins sightings
}

func newClouds(t *testing.T) *clouds {
	c := &clouds{store: laketest.NewCloud(t, nil), queues: sqstest.Start(t, "", "q", "idle")}
	c.store.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		kind := "store"
		if strings.HasPrefix(r.URL.Path, "/v1/") {
			kind = "catalogue"
		}
		if r.URL.Path == "/api/v1/query" {
			kind, serve = "prometheus", func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprint(w, `{"status":"success","data":{"resultType":"scalar","result":[1,"1"]}}`)
			}
		}
		c.logins.add(kind, strings.TrimSpace(signer(r.Header.Get("Authorization"))+" "+r.Header.Get("X-Amz-Security-Token")))
		serve(w, r)
	})
	c.queues.Refuse(func(call *sqstest.Call, _ *sqstest.Entry) string {
		c.logins.add("sqs", signer(call.Authorization))
		return ""
	})
	var err error
	c.broker, err = kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "t", "idle"))
	require.NoError(t, err)
	t.Cleanup(c.broker.Close)
	// The broker knows neither mechanism by itself.
	c.broker.Control(func(request kmsg.Request) (kmsg.Response, error, bool) {
		c.broker.KeepControl()
		switch request := request.(type) {
		case *kmsg.SASLHandshakeRequest:
			return request.ResponseKind(), nil, true
		case *kmsg.SASLAuthenticateRequest:
			login, response := string(request.SASLAuthBytes), request.ResponseKind().(*kmsg.SASLAuthenticateResponse)
			if c.logins.add("kafka", strings.Trim(signer(login), "n,\x01")); signer(login) != login {
				response.SASLAuthBytes = []byte("{}")
			}
			return response, nil, true
		}
		return nil, nil, false
	})
	return c
}

// borrowers are the steps of graph that need the host, with their cloud.
var borrowers = map[string]string{
	"EMITTER s3": "Amazon", "EMITTER sqs": "Amazon", "EMITTER msk": "Amazon", "EMITTER signed": "Amazon",
	"INGESTOR sqs_in": "Amazon", "INGESTOR msk_in": "Amazon", "INGESTOR metrics": "Amazon",
	"EMITTER gcs": "Google", "EMITTER biglake": "Google", "EMITTER azure": "Azure",
}

func (c *clouds) graph() []string {
	const soon, host = " COMMIT EACH 10ms MAX SIZE 1MiB", "'host_identity' = 'true'"
	table := func(name string) string {
		return "TABLE " + name + " LOCATION '" + c.store.Create(map[string]string{"signed": "s3://lake", "biglake": "gs://lake"}[name], laketest.Table{Name: "plant." + name, Columns: []string{"id long"}}) + "'"
	}
	clients := map[string]string{
		"s3 TYPE S3":                "'endpoint' = '$URL'",
		"gcs TYPE GCS":              "'service_path' = '$URL'",
		"azure TYPE AZURE_BLOB":     "'endpoint' = '$URL', 'client_id' = 'chosen', 'authority_host' = '$URL'",
		"biglake TYPE ICEBERG_REST": "'uri' = '$URL'",
		"metrics TYPE PROMETHEUS":   "'addr' = '$URL', 'region' = 'eu-north-1'",
		"sqs TYPE SQS":              "'endpoint' = 'http://" + c.queues.Address + "', 'role_arn' = 'arn:aws:iam::1:role/r', 'role_external_id' = 'x'",
		"msk TYPE KAFKA":            "'bootstrap.servers' = '" + c.broker.ListenAddrs()[0] + "', 'security.protocol' = 'sasl_plaintext', 'sasl.mechanism' = 'AWS_MSK_IAM'",
	}
	statements := []string{"CREATE CLIENT glue TYPE ICEBERG_REST CONFIG {'uri' = '" + c.store.URL + "', 'rest.sigv4-enabled' = 'true', 'rest.signing-name' = 'glue'};"}
	for _, client := range slices.Sorted(maps.Keys(clients)) {
		statements = append(statements, "CREATE CLIENT "+client+" CONFIG {"+host+", "+strings.ReplaceAll(clients[client], "$URL", c.store.URL)+"};")
	}
	return append(statements, lakeIntake,
		"CREATE EMITTER s3 FROM rows TO LINES ON S3 s3 LOCATION 's3://lake/out/s3'"+soon+" ENCODE JSON;",
		"CREATE EMITTER gcs FROM rows TO LINES ON GCS gcs LOCATION 'gs://lake/out/gcs'"+soon+" ENCODE JSON;",
		"CREATE EMITTER azure FROM rows TO LINES ON AZURE_BLOB azure LOCATION 'wasbs://lake@me.blob.core.windows.net/out/azure'"+soon+" ENCODE JSON;",
		"CREATE EMITTER signed FROM rows TO ICEBERG ON S3 s3 "+table("signed")+" CATALOG glue"+soon+";",
		"CREATE EMITTER biglake FROM rows TO ICEBERG ON GCS gcs "+table("biglake")+" CATALOG biglake"+soon+";",
		"CREATE EMITTER sqs FROM rows TO SQS sqs QUEUE q MODE SINGLE ENCODE JSON;",
		"CREATE EMITTER msk FROM rows TO KAFKA msk TOPIC t ENCODE JSON;",
		"CREATE INGESTOR sqs_in FROM SQS sqs QUEUE idle DECODE JSON (id I64) INTO queued;",
		"CREATE INGESTOR msk_in FROM KAFKA msk TOPIC idle OFFSET BY DOMAIN DECODE JSON (id I64) INTO logged;",
		"CREATE INGESTOR metrics FROM PROMETHEUS metrics QUERY '1' EVERY 1h DECODE JSON (value F64, timestamp DATETIME) INTO samples;")
}

// bearing is an emitter whose login needs no host.
func (c *clouds) bearing(i *issuers) string {
	return "CREATE CLIENT oidc TYPE KAFKA CONFIG {'bootstrap.servers' = '" + c.broker.ListenAddrs()[0] + "', 'security.protocol' = 'sasl_plaintext', 'sasl.mechanism' = 'OAUTHBEARER', " +
		"'sasl.oauthbearer.token.endpoint.url' = '" + i.secure.URL + "/oidc', 'sasl.oauthbearer.client.id' = 'a', 'sasl.oauthbearer.client.secret' = 'hunter2'};" +
		"CREATE EMITTER oidc FROM rows TO KAFKA oidc TOPIC t ENCODE JSON;"
}

func TestClientsLogInAsTheirHost(t *testing.T) {
	for name, host := range map[string]struct{ variables, amazon, google, azure string }{
		"instance":  {"", "instance", "google", "azure-chosen"},
		"container": {"AWS_CONTAINER_CREDENTIALS_FULL_URI=$URL/container AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=$DIR/token", "container-pod", "google", "azure-chosen"},
		"federated": {`AWS_WEB_IDENTITY_TOKEN_FILE=$DIR/token AWS_ROLE_ARN=arn:aws:iam::1:role/pod GOOGLE_APPLICATION_CREDENTIALS=$DIR/google.json
			AZURE_FEDERATED_TOKEN_FILE=$DIR/token AZURE_TENANT_ID=tenant AZURE_CLIENT_ID=usual`, "pod", "google-pod", "azure-chosen-pod"},
	} {
		t.Run(name, func(t *testing.T) {
			i, c := newIssuers(t, false), newClouds(t)
			p := begunIn(t, i.environment(t, host.variables), "--host-identity-domains", "shop,plant", "--host-identity-endpoints", c.store.URL)
			running := startLake(t, p, append(c.graph(), c.bearing(i))...)
			running.takes("/rows", `{"id":1}`)
			running.shows("INGESTOR metrics", ` +messages_total sent \S+ \S+ total=1 `)
			for step := range borrowers {
				running.shows(step, "transient error: -$")
			}
			require.Equal(t, slices.Repeat([]string{`{"id":1}`}, 6),
				slices.Concat(laketest.Rows(t, c.store.Objects("out/")), c.store.Scan("plant.signed"), c.store.Scan("plant.biglake"), c.queues.Bodies("q")))
			require.EqualValues(t, 2, c.broker.PartitionInfo("t", 0).HighWatermark)
			require.ElementsMatch(t, []string{
				"store " + host.amazon + "/us-east-1/s3 session", "store Bearer " + host.google, "store Bearer " + host.azure,
				"catalogue " + host.amazon + "/us-east-1/glue session", "catalogue Bearer " + host.google, "prometheus " + host.amazon + "/eu-north-1/aps session",
				"sqs " + host.amazon + "-as-nervix-plant-x/us-east-1/sqs", "kafka " + host.amazon + "/eu-west-1/kafka-cluster", "kafka auth=Bearer oidc",
			}, c.logins.all())
		})
	}
}

func TestEachClientThatCanBorrowTheHostIsTried(t *testing.T) {
	graph := strings.Join(newClouds(t).graph(), "")
	for _, system := range slices.Sorted(maps.Keys(connector.Names)) {
		if slices.Contains(connector.Names[system], "host_identity") {
			require.Contains(t, graph, " TYPE "+system.String()+" CONFIG {'host_identity'")
		}
	}
}

func TestTheHostIsNotAskedForADomainThatIsNotNamed(t *testing.T) {
	for _, domains := range []string{"", "shop,plants"} {
		t.Run(cmp.Or(domains, "none"), func(t *testing.T) {
			i, c := newIssuers(t, false), newClouds(t)
			flags := []string{"--host-identity-endpoints", c.store.URL}
			if domains != "" {
				flags = append(flags, "--host-identity-domains", domains)
			}
			running := startLake(t, begunIn(t, i.environment(t, ""), flags...), c.graph()...)
			for step := range borrowers {
				running.shows(step, "transient error: .*domain 'plant' may not use the identity of this host; name the domain in --host-identity-domains ")
			}
			require.Empty(t, i.asked.all())
			require.Empty(t, c.logins.all())
		})
	}
}

func TestAnEndpointOfAnAuthorGetsNoTokenOfTheHost(t *testing.T) {
	i, c := newIssuers(t, false), newClouds(t)
	running := startLake(t, begunIn(t, i.environment(t, ""), "--host-identity-domains", "plant"), c.graph()...)
	for step, cloud := range borrowers {
		if cloud != "Amazon" {
			running.shows(step, "transient error: .*"+c.store.URL+" does not get the token of this host, because it is neither an address of "+cloud+" nor in ")
		}
	}
	require.NotRegexp(t, "Bearer|hunter2", c.logins.all())
}

func TestALoginThatIsRefusedIsToldWithoutItsAnswer(t *testing.T) {
	i, c := newIssuers(t, true), newClouds(t)
	p := begunIn(t, i.environment(t, ""), "--host-identity-domains", "plant", "--host-identity-endpoints", c.store.URL)
	running := startLake(t, p, append(c.graph(), c.bearing(i))...)
	running.shows("EMITTER oidc", "transient error: .*a token of OAuth: 403 Forbidden")
	for step, cloud := range borrowers {
		running.shows(step, "transient error: .*this host got no credentials of "+cloud+": .*status 403")
		assert.NotContains(t, running.cli("DESCRIBE "+step+";"), "hunter2")
	}
	require.NotContains(t, p.written(), "hunter2")
	require.Empty(t, c.logins.all())
}
