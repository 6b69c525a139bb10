// Code generated from spec/ by go generate. DO NOT EDIT.

// Package clientconfig has the settings of each type of client as a struct.
//
// It owns their types, defaults and bounds. Settings.Read of runtime/connector fills the structs.
package clientconfig

import "time"

// Step is a user of a client.
type Step uint8

// The users of a client.
const (
	AnyStep Step = iota
	Ingestor
	Emitter
)

// Field describes one setting.
type Field struct {
	// Name wins over Alias. Either may have one of Prefixes in front, and then dashes for underscores.
	Name, Alias string
	Prefixes    []string
	// Into points to a string, a bool, a *bool that stays nil without a value, an int or a time.Duration.
	Into     any
	Required bool
	Default  string
	Only     Step
	// Verbatim keeps the blanks around a text.
	Verbatim bool
	// Choices are all values of a text, in lower case. Also maps other spellings to them.
	Choices []string
	Also    map[string]string
	// Least and Most bound a number, which counts Units in a duration.
	Least, Most int64
	Unit        time.Duration
}

// Struct is any of the structs.
type Struct interface{ Fields() []Field }

// RequestGroup has settings that several types of client share.
type RequestGroup struct {
	// Authorization: Value of the header Authorization, such as Bearer and a token.
	Authorization string
	// Headers: Further headers of each request, one 'Name: value' on each line.
	Headers string
	// OAuthTokenURL: Where a token for the header Authorization is fetched, by the client credentials of OAuth 2.
	OAuthTokenURL string
	// OAuthClientID: Name of the client there.
	OAuthClientID string
	// OAuthClientSecret: Its secret.
	OAuthClientSecret string
	// OAuthScope: Scopes with blanks between.
	OAuthScope string
	// OAuthParameters: Further parameters of the request for a token, such as audience=orders&tenant=7.
	OAuthParameters string
}

// Fields implements Struct.
func (c *RequestGroup) Fields() []Field {
	fields := []Field{
		{Name: "authorization", Into: &c.Authorization},
		{Name: "headers", Into: &c.Headers},
		{Name: "oauth_token_url", Into: &c.OAuthTokenURL},
		{Name: "oauth_client_id", Into: &c.OAuthClientID},
		{Name: "oauth_client_secret", Into: &c.OAuthClientSecret},
		{Name: "oauth_scope", Into: &c.OAuthScope},
		{Name: "oauth_parameters", Into: &c.OAuthParameters},
	}
	return fields
}

// KeysGroup has settings that several types of client share.
type KeysGroup struct {
	// AccessKeyID: Access key of Amazon.
	AccessKeyID string
	// SecretAccessKey: Secret of the access key.
	SecretAccessKey string
	// SessionToken: Token of temporary keys.
	SessionToken string
}

// Fields implements Struct.
func (c *KeysGroup) Fields() []Field {
	fields := []Field{
		{Name: "access_key_id", Into: &c.AccessKeyID},
		{Name: "secret_access_key", Into: &c.SecretAccessKey},
		{Name: "session_token", Into: &c.SessionToken},
	}
	return fields
}

// RoleGroup has settings that several types of client share.
type RoleGroup struct {
	// HostIdentity: true logs in with the Amazon role of the host or pod, if the server's --host-identity-domains names the domain.
	HostIdentity bool
	// RoleArn: Further role that the host assumes, with the session name nervix-DOMAIN.
	RoleArn string
	// RoleExternalID: External id that this role demands.
	RoleExternalID string
}

// Fields implements Struct.
func (c *RoleGroup) Fields() []Field {
	fields := []Field{
		{Name: "host_identity", Into: &c.HostIdentity, Default: "false"},
		{Name: "role_arn", Into: &c.RoleArn},
		{Name: "role_external_id", Into: &c.RoleExternalID},
	}
	return fields
}

// TableGroup has settings that several types of client share.
type TableGroup struct {
	// MissingPartition: What becomes of a row that no partition takes: fail, or wait until one does.
	MissingPartition string
}

// Fields implements Struct.
func (c *TableGroup) Fields() []Field {
	fields := []Field{
		{Name: "missing_partition", Into: &c.MissingPartition, Default: "fail", Choices: []string{"fail", "wait"}},
	}
	return fields
}

// TimeoutGroup has settings that several types of client share.
type TimeoutGroup struct {
	// Timeout: Longest call in milliseconds.
	Timeout time.Duration
}

// Fields implements Struct.
func (c *TimeoutGroup) Fields() []Field {
	fields := []Field{
		{Name: "timeout_ms", Into: &c.Timeout, Least: 1, Most: 2147483647, Unit: time.Millisecond},
	}
	return fields
}

// Kafka has the settings of a client of TYPE KAFKA.
type Kafka struct {
	KeysGroup
	RoleGroup
	// SecurityProtocol: plaintext, ssl, sasl_plaintext or sasl_ssl.
	SecurityProtocol string
	// SASLMechanism: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM. Needed for sasl_plaintext and sasl_ssl.
	SASLMechanism string
	// SASLUsername: User of the mechanism.
	SASLUsername string
	// SASLPassword: Password of the mechanism.
	SASLPassword string
	// SASLOauthbearerMethod: oidc, which is the only method: tokens are fetched by the client credentials of OAuth 2.
	SASLOauthbearerMethod string
	// SASLOauthbearerTokenEndpointURL: Where tokens are fetched.
	SASLOauthbearerTokenEndpointURL string
	// SASLOauthbearerClientID: Name of the client there.
	SASLOauthbearerClientID string
	// SASLOauthbearerClientSecret: Its secret.
	SASLOauthbearerClientSecret string
	// SASLOauthbearerScope: Scopes with blanks between.
	SASLOauthbearerScope string
	// SASLOauthbearerExtensions: Sent to the broker with the token, such as logicalCluster=lkc-1,identityPoolId=pool-1.
	SASLOauthbearerExtensions string
}

// Fields implements Struct.
func (c *Kafka) Fields() []Field {
	fields := []Field{
		{Name: "security.protocol", Into: &c.SecurityProtocol, Default: "plaintext", Choices: []string{"plaintext", "ssl", "sasl_plaintext", "sasl_ssl"}},
		{Name: "sasl.mechanism", Into: &c.SASLMechanism, Alias: "sasl.mechanisms"},
		{Name: "sasl.username", Into: &c.SASLUsername, Verbatim: true},
		{Name: "sasl.password", Into: &c.SASLPassword, Verbatim: true},
		{Name: "sasl.oauthbearer.method", Into: &c.SASLOauthbearerMethod},
		{Name: "sasl.oauthbearer.token.endpoint.url", Into: &c.SASLOauthbearerTokenEndpointURL},
		{Name: "sasl.oauthbearer.client.id", Into: &c.SASLOauthbearerClientID},
		{Name: "sasl.oauthbearer.client.secret", Into: &c.SASLOauthbearerClientSecret},
		{Name: "sasl.oauthbearer.scope", Into: &c.SASLOauthbearerScope},
		{Name: "sasl.oauthbearer.extensions", Into: &c.SASLOauthbearerExtensions},
	}
	fields = append(fields, c.KeysGroup.Fields()...)
	fields = append(fields, c.RoleGroup.Fields()...)
	return fields
}

// Pulsar has the settings of a client of TYPE PULSAR.
type Pulsar struct {
	TimeoutGroup
	// Addr: Address, pulsar:// or pulsar+ssl://.
	Addr string
	// Namespace: Namespace of short topic names.
	Namespace string
	// TLSAllowInsecureConnection: Accept any certificate.
	TLSAllowInsecureConnection bool
	// Token: Token of the login.
	Token string
}

// Fields implements Struct.
func (c *Pulsar) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "namespace", Into: &c.Namespace, Default: "public/default"},
		{Name: "tls_allow_insecure_connection", Into: &c.TLSAllowInsecureConnection, Default: "false"},
		{Name: "token", Into: &c.Token},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// HTTP has the settings of a client of TYPE HTTP.
type HTTP struct {
	RequestGroup
	TimeoutGroup
	// Endpoint: Polled URL of a source, origin of a sink or a lookup.
	Endpoint string
	// Method: Method of a poll. Without it, GET, or POST where there is a body.
	Method string
	// Body: Body of a poll. It is JSON, unless headers has a Content-Type.
	Body string
	// BatchFormat: Body of a BATCH: lines of JSON, or a JSON array.
	BatchFormat string
	// FailOnStatus: Statuses that fail the record of an emitter instead of being repeated, with commas between.
	FailOnStatus string
	// RetryOnStatus: Statuses that an emitter repeats instead of failing the record, with commas between.
	RetryOnStatus string
}

// Fields implements Struct.
func (c *HTTP) Fields() []Field {
	fields := []Field{
		{Name: "endpoint", Into: &c.Endpoint, Required: true},
		{Name: "method", Into: &c.Method, Only: Ingestor},
		{Name: "body", Into: &c.Body, Only: Ingestor, Verbatim: true},
		{Name: "batch_format", Into: &c.BatchFormat, Default: "lines", Only: Emitter, Choices: []string{"lines", "array"}},
		{Name: "fail_on_status", Into: &c.FailOnStatus, Only: Emitter},
		{Name: "retry_on_status", Into: &c.RetryOnStatus, Only: Emitter},
	}
	fields = append(fields, c.RequestGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// Sentry has the settings of a client of TYPE SENTRY.
type Sentry struct {
	TimeoutGroup
	// DSN: Address and key of the project, https://key@host/number.
	DSN string
}

// Fields implements Struct.
func (c *Sentry) Fields() []Field {
	fields := []Field{
		{Name: "dsn", Into: &c.DSN, Required: true},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// Prometheus has the settings of a client of TYPE PROMETHEUS.
type Prometheus struct {
	RequestGroup
	KeysGroup
	RoleGroup
	TimeoutGroup
	// Addr: URL of the server, without /api/v1/query.
	Addr string
	// Region: Region of Amazon's signature. Without it, the one in the host name, or else us-east-1.
	Region string
}

// Fields implements Struct.
func (c *Prometheus) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "region", Into: &c.Region},
	}
	fields = append(fields, c.RequestGroup.Fields()...)
	fields = append(fields, c.KeysGroup.Fields()...)
	fields = append(fields, c.RoleGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// RabbitMQ has the settings of a client of TYPE RABBITMQ.
type RabbitMQ struct {
	// Addr: amqp://user:password@host:5672/vhost, or amqps://; TLS files make TLS obligatory too.
	Addr string
}

// Fields implements Struct.
func (c *RabbitMQ) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
	}
	return fields
}

// Redis has the settings of a client of TYPE REDIS.
type Redis struct {
	// Addr: Address, redis:// or rediss://, with user:password@ for a login; TLS files make TLS obligatory too.
	Addr string
}

// Fields implements Struct.
func (c *Redis) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
	}
	return fields
}

// MQTT has the settings of a client of TYPE MQTT.
type MQTT struct {
	// Addr: Address, mqtt:// or mqtts://, with user:password@ for a login; TLS files make TLS obligatory too.
	Addr string
	// ClientID: Identity of the subscriber; with INSTANCES above 1 it must contain {{instance}}. An emitter appends its own name.
	ClientID string
	// EmitterClientID: Exact identity of an emitter. Such a client serves one emitter.
	EmitterClientID string
	// ReadRetained: true gives a new subscription the retained messages that its topics already have.
	ReadRetained bool
	// ProtocolVersion: 5 or 3.1.1. Without it, 5, and 3.1.1 where the broker refuses that.
	ProtocolVersion string
	// KeepAlive: Silence after which either side gives a connection up; at least 1.
	KeepAlive time.Duration
	// MaxPacketBytes: Largest packet that an emitter sends. A broker tells its own limit only in MQTT 5.
	MaxPacketBytes int
}

// Fields implements Struct.
func (c *MQTT) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "client_id", Into: &c.ClientID},
		{Name: "emitter_client_id", Into: &c.EmitterClientID, Only: Emitter},
		{Name: "read_retained", Into: &c.ReadRetained, Default: "false", Only: Ingestor},
		{Name: "protocol_version", Into: &c.ProtocolVersion, Choices: []string{"5", "3.1.1"}, Also: map[string]string{"4": "3.1.1", "5.0": "5"}},
		{Name: "keep_alive_seconds", Into: &c.KeepAlive, Default: "30", Least: 1, Most: 65535, Unit: time.Second},
		{Name: "max_packet_bytes", Into: &c.MaxPacketBytes, Only: Emitter, Least: 1, Most: 268435455},
	}
	return fields
}

// NATS has the settings of a client of TYPE NATS.
type NATS struct {
	// Addr: Addresses, nats:// or tls://, with commas between; TLS files make TLS obligatory too.
	Addr string
}

// Fields implements Struct.
func (c *NATS) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
	}
	return fields
}

// ZeroMQ has the settings of a client of TYPE ZEROMQ.
type ZeroMQ struct {
	// Addr: tcp://host:port, with * for every interface of a bound socket; or ipc:// and a path in a folder of --client-files.
	Addr string
	// Bind: Bind instead of connect.
	Bind bool
}

// Fields implements Struct.
func (c *ZeroMQ) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "bind", Into: &c.Bind, Default: "false"},
	}
	return fields
}

// SQS has the settings of a client of TYPE SQS.
type SQS struct {
	KeysGroup
	RoleGroup
	TimeoutGroup
	// Endpoint: URL of the service.
	Endpoint string
	// Region: Region. Without it, the one in the host name of an Amazon endpoint, or else us-east-1.
	Region string
}

// Fields implements Struct.
func (c *SQS) Fields() []Field {
	fields := []Field{
		{Name: "endpoint", Into: &c.Endpoint, Required: true},
		{Name: "region", Into: &c.Region},
	}
	fields = append(fields, c.KeysGroup.Fields()...)
	fields = append(fields, c.RoleGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// S3 has the settings of a client of TYPE S3.
type S3 struct {
	RoleGroup
	TimeoutGroup
	// Endpoint: URL of the service; without it, that of Amazon for the region.
	Endpoint string
	// Region: Region. Without it, the one in the host name of an Amazon endpoint, or else us-east-1.
	Region string
	// AccessKeyID: Access key.
	AccessKeyID string
	// SecretAccessKey: Secret of the access key.
	SecretAccessKey string
	// SessionToken: Token of a session.
	SessionToken string
	// SseType: Encryption that the store is asked for: none, s3, kms, dsse-kms or custom.
	SseType string
	// SseKey: Id of the key in KMS, or for custom the key itself in Base64.
	SseKey string
	// PathStyleAccess: true puts the bucket into the path, false into the host name. Without it, true if there is an endpoint.
	PathStyleAccess *bool
	// AllowAnonymous: true sends requests unsigned if there is no access key.
	AllowAnonymous bool
}

// Fields implements Struct.
func (c *S3) Fields() []Field {
	fields := []Field{
		{Name: "endpoint", Into: &c.Endpoint, Prefixes: []string{"s3."}},
		{Name: "region", Into: &c.Region, Prefixes: []string{"s3."}},
		{Name: "access_key_id", Into: &c.AccessKeyID, Prefixes: []string{"s3."}},
		{Name: "secret_access_key", Into: &c.SecretAccessKey, Prefixes: []string{"s3."}},
		{Name: "session_token", Into: &c.SessionToken, Prefixes: []string{"s3."}},
		{Name: "sse.type", Into: &c.SseType, Prefixes: []string{"s3."}, Default: "none", Choices: []string{"none", "s3", "kms", "dsse-kms", "custom"}},
		{Name: "sse.key", Into: &c.SseKey, Prefixes: []string{"s3."}},
		{Name: "path_style_access", Into: &c.PathStyleAccess, Prefixes: []string{"s3."}},
		{Name: "allow_anonymous", Into: &c.AllowAnonymous, Prefixes: []string{"s3."}, Default: "false"},
	}
	fields = append(fields, c.RoleGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// GCS has the settings of a client of TYPE GCS.
type GCS struct {
	TimeoutGroup
	// ServicePath: URL of the service.
	ServicePath string
	// Token: Access token.
	Token string
	// CredentialsJSON: Key of a service account, as JSON or as that in Base64.
	CredentialsJSON string
	// HostIdentity: true logs in with the Google identity of the host or pod, if the server's --host-identity-domains names the domain.
	HostIdentity bool
	// NoAuth: true sends no credentials.
	NoAuth bool
	// AllowAnonymous: true sends no credentials if there are none.
	AllowAnonymous bool
}

// Fields implements Struct.
func (c *GCS) Fields() []Field {
	fields := []Field{
		{Name: "service_path", Into: &c.ServicePath, Alias: "endpoint", Prefixes: []string{"gcs."}, Default: "https://storage.googleapis.com"},
		{Name: "token", Into: &c.Token, Prefixes: []string{"gcs."}},
		{Name: "credentials_json", Into: &c.CredentialsJSON, Prefixes: []string{"gcs."}},
		{Name: "host_identity", Into: &c.HostIdentity, Prefixes: []string{"gcs."}, Default: "false"},
		{Name: "no_auth", Into: &c.NoAuth, Prefixes: []string{"gcs."}, Default: "false"},
		{Name: "allow_anonymous", Into: &c.AllowAnonymous, Prefixes: []string{"gcs."}, Default: "false"},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// AzureBlob has the settings of a client of TYPE AZURE_BLOB.
type AzureBlob struct {
	TimeoutGroup
	// AccountName: Account; without it, that of the LOCATION.
	AccountName string
	// AccountKey: Key of the account.
	AccountKey string
	// SASToken: Shared access signature.
	SASToken string
	// TenantID: Tenant of the application.
	TenantID string
	// HostIdentity: true logs in with the workload or managed identity of the host or pod, if the server's --host-identity-domains names the domain.
	HostIdentity bool
	// ClientID: Application, or with host_identity the one of the host's identities that is used.
	ClientID string
	// ClientSecret: Secret of the application.
	ClientSecret string
	// AuthorityHost: URL of the authority.
	AuthorityHost string
	// ConnectionString: Account, key or signature, and BlobEndpoint in one text.
	ConnectionString string
	// Endpoint: URL of the blobs of the account; without it, the host of the LOCATION, or else Azure's public cloud.
	Endpoint string
}

// Fields implements Struct.
func (c *AzureBlob) Fields() []Field {
	fields := []Field{
		{Name: "account_name", Into: &c.AccountName, Prefixes: []string{"azure.", "adls."}},
		{Name: "account_key", Into: &c.AccountKey, Prefixes: []string{"azure.", "adls."}},
		{Name: "sas_token", Into: &c.SASToken, Prefixes: []string{"azure.", "adls."}},
		{Name: "tenant_id", Into: &c.TenantID, Prefixes: []string{"azure.", "adls."}},
		{Name: "host_identity", Into: &c.HostIdentity, Prefixes: []string{"azure.", "adls."}, Default: "false"},
		{Name: "client_id", Into: &c.ClientID, Prefixes: []string{"azure.", "adls."}},
		{Name: "client_secret", Into: &c.ClientSecret, Prefixes: []string{"azure.", "adls."}},
		{Name: "authority_host", Into: &c.AuthorityHost, Prefixes: []string{"azure.", "adls."}, Default: "https://login.microsoftonline.com"},
		{Name: "connection_string", Into: &c.ConnectionString, Prefixes: []string{"azure.", "adls."}},
		{Name: "endpoint", Into: &c.Endpoint, Prefixes: []string{"azure.", "adls."}},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// Folder has the settings of a client of TYPE FOLDER.
type Folder struct {
	// Path: Absolute path of a folder that exists, within one that the server allows: by --sink-folders for an emitter, and by --source-folders or --domain-source-dir for an ingestor.
	Path string
}

// Fields implements Struct.
func (c *Folder) Fields() []Field {
	fields := []Field{
		{Name: "path", Into: &c.Path, Required: true},
	}
	return fields
}

// IcebergRest has the settings of a client of TYPE ICEBERG_REST.
type IcebergRest struct {
	TimeoutGroup
	// URI: URL of the catalogue, without /v1.
	URI string
	// Warehouse: Warehouse that the catalogue is asked for.
	Warehouse string
	// Prefix: Part of the paths behind /v1, unless the catalogue overrides it.
	Prefix string
	// Token: Bearer token.
	Token string
	// Credential: client_id:client_secret, with which tokens are fetched.
	Credential string
	// OAuth2ServerURI: Where tokens are fetched; without it, /v1/oauth/tokens of the catalogue.
	OAuth2ServerURI string
	// Scope: Scope of those tokens.
	Scope string
	// Audience: Their audience.
	Audience string
	// Resource: Their resource.
	Resource string
	// HostIdentity: true sends the Google token of the host or pod, as BigLake demands, if the server's --host-identity-domains names the domain.
	HostIdentity bool
	// RestSigv4Enabled: true signs requests with the login of the S3 client, as Glue and S3 Tables demand.
	RestSigv4Enabled bool
	// RestSigningName: Service of that signature, such as glue or s3tables.
	RestSigningName string
	// RestSigningRegion: Region of that signature; without it, that of the S3 client.
	RestSigningRegion string
}

// Fields implements Struct.
func (c *IcebergRest) Fields() []Field {
	fields := []Field{
		{Name: "uri", Into: &c.URI, Required: true},
		{Name: "warehouse", Into: &c.Warehouse},
		{Name: "prefix", Into: &c.Prefix},
		{Name: "token", Into: &c.Token},
		{Name: "credential", Into: &c.Credential},
		{Name: "oauth2-server-uri", Into: &c.OAuth2ServerURI},
		{Name: "scope", Into: &c.Scope, Default: "catalog"},
		{Name: "audience", Into: &c.Audience},
		{Name: "resource", Into: &c.Resource},
		{Name: "host_identity", Into: &c.HostIdentity, Default: "false"},
		{Name: "rest.sigv4-enabled", Into: &c.RestSigv4Enabled, Default: "false"},
		{Name: "rest.signing-name", Into: &c.RestSigningName, Default: "execute-api"},
		{Name: "rest.signing-region", Into: &c.RestSigningRegion},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// ClickHouse has the settings of a client of TYPE CLICKHOUSE.
type ClickHouse struct {
	TimeoutGroup
	// Addr: URL of the HTTP interface, such as http://host:8123 or https://host:8443.
	Addr string
	// User: User.
	User string
	// Password: Password.
	Password string
	// Database: Database of a table whose name has none.
	Database string
}

// Fields implements Struct.
func (c *ClickHouse) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "user", Into: &c.User, Verbatim: true},
		{Name: "password", Into: &c.Password, Verbatim: true},
		{Name: "database", Into: &c.Database},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// Postgres has the settings of a client of TYPE POSTGRES.
type Postgres struct {
	TableGroup
	TimeoutGroup
	// Addr: postgres://user:password@host:5432/database, or host=… user=… dbname=…; sslmode as in libpq.
	Addr string
	// Bytea: Whether an emitter writes the bytes of a text to a bytea column, or reads it as a literal, as change capture gives it.
	Bytea string
	// SessionReplicationRole: replica writes as PostgreSQL's own replication does, without foreign keys and ordinary triggers.
	SessionReplicationRole string
}

// Fields implements Struct.
func (c *Postgres) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "bytea", Into: &c.Bytea, Default: "bytes", Choices: []string{"bytes", "literal"}},
		{Name: "session_replication_role", Into: &c.SessionReplicationRole, Default: "origin", Only: Emitter, Choices: []string{"origin", "replica"}},
	}
	fields = append(fields, c.TableGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// MySQL has the settings of a client of TYPE MYSQL.
type MySQL struct {
	TableGroup
	TimeoutGroup
	// Addr: mysql://user:password@host:3306/database; ?ssl-mode=REQUIRED, ?require_ssl=true or TLS files make TLS obligatory.
	Addr string
	// ForeignKeyChecks: false writes without the checks and cascades of foreign keys, as a copy of several tables needs.
	ForeignKeyChecks bool
}

// Fields implements Struct.
func (c *MySQL) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "foreign_key_checks", Into: &c.ForeignKeyChecks, Default: "true"},
	}
	fields = append(fields, c.TableGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// MongoDB has the settings of a client of TYPE MONGODB.
type MongoDB struct {
	TimeoutGroup
	// Addr: mongodb://user:password@host:27017, or mongodb+srv://; ?tls=true or TLS files make TLS obligatory.
	Addr string
	// Database: Database of the collections.
	Database string
}

// Fields implements Struct.
func (c *MongoDB) Fields() []Field {
	fields := []Field{
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "database", Into: &c.Database, Required: true},
	}
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}

// Syslog has the settings of a client of TYPE SYSLOG.
type Syslog struct {
	// Protocol: udp, tcp or tls.
	Protocol string
	// Addr: host:port, at which an ingestor listens or to which an emitter sends.
	Addr string
	// MaxMessageSize: Most bytes of a message; values above 16 MiB count as that.
	MaxMessageSize int
	// Framing: octet-counting or non-transparent. Without it an ingestor takes both, and an emitter counts.
	Framing string
}

// Fields implements Struct.
func (c *Syslog) Fields() []Field {
	fields := []Field{
		{Name: "protocol", Into: &c.Protocol, Required: true, Choices: []string{"udp", "tcp", "tls"}},
		{Name: "addr", Into: &c.Addr, Required: true},
		{Name: "max_message_size", Into: &c.MaxMessageSize, Default: "131072", Least: 1, Most: 2147483647},
		{Name: "framing", Into: &c.Framing, Choices: []string{"octet-counting", "non-transparent"}},
	}
	return fields
}

// WebSockets has the settings of a client of TYPE WEBSOCKETS.
type WebSockets struct {
	RequestGroup
	TimeoutGroup
	// Endpoint: URL, ws:// or wss://.
	Endpoint string
	// Heartbeat: A text that is sent again and again once the socket is open.
	Heartbeat string
	// HeartbeatInterval: Time between two of them.
	HeartbeatInterval time.Duration
	// HeartbeatAnswer: A message with exactly this text is no record.
	HeartbeatAnswer string
}

// Fields implements Struct.
func (c *WebSockets) Fields() []Field {
	fields := []Field{
		{Name: "endpoint", Into: &c.Endpoint, Required: true},
		{Name: "heartbeat", Into: &c.Heartbeat, Verbatim: true},
		{Name: "heartbeat_interval_ms", Into: &c.HeartbeatInterval, Default: "25000", Least: 1, Most: 2147483647, Unit: time.Millisecond},
		{Name: "heartbeat_answer", Into: &c.HeartbeatAnswer, Verbatim: true},
	}
	fields = append(fields, c.RequestGroup.Fields()...)
	fields = append(fields, c.TimeoutGroup.Fields()...)
	return fields
}
