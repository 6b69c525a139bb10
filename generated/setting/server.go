// Code generated from spec/ by go generate. DO NOT EDIT.

package setting

import (
	"github.com/spf13/pflag"
	"slices"
	"time"
)

// Server holds the settings of nervix-server: without any setting the server starts as a cluster
// of one node on loopback addresses, with its store in the directory nervix-data below the
// working directory.
type Server struct {
	// DBPath: directory of the store, which holds everything that survives a restart. A relative path
	// starts at the working directory. Flag --db-path, environment NERVIX_DB_PATH, default
	// nervix-data, not empty. Basis: CP-026.
	DBPath string
	// NodeID: name of the node in its cluster; it must not change during the life of a store. Flag
	// --node-id, environment NERVIX_NODE_ID, default node-1, not empty.
	NodeID string
	// ClusterID: name of the cluster, which must match the certificates of its nodes. This is not the
	// generated id that --recover-cluster takes. Flag --cluster-id, environment NERVIX_CLUSTER_ID,
	// default nervix, not empty.
	ClusterID string
	// GRPCListen: address of the session listener for clients. Flag --grpc-listen, environment
	// NERVIX_GRPC_LISTEN, default 127.0.0.1:47391, not empty.
	GRPCListen string
	// GRPCTLSCertFile: PEM certificate chain of the session listener. Together with its key it turns
	// TLS on. New connections use changed files without a restart. Flag --grpc-tls-cert-file,
	// environment NERVIX_GRPC_TLS_CERT_FILE, empty by default.
	GRPCTLSCertFile string
	// GRPCTLSKeyFile: PEM private key of the session listener. Flag --grpc-tls-key-file, environment
	// NERVIX_GRPC_TLS_KEY_FILE, empty by default.
	GRPCTLSKeyFile string
	// GRPCTLSClientCaFile: PEM certificate authorities for clients. If set, every client must present
	// a certificate that one of them signed, in addition to its password or token. Flag
	// --grpc-tls-client-ca-file, environment NERVIX_GRPC_TLS_CLIENT_CA_FILE, empty by default.
	GRPCTLSClientCaFile string
	// GRPCAllowPlaintext: serves sessions without TLS on an address that is not loopback; passwords
	// then cross the network in plain text. Flag --grpc-allow-plaintext, environment
	// NERVIX_GRPC_ALLOW_PLAINTEXT, default false.
	GRPCAllowPlaintext bool
	// ConsoleListen: address of the web console and of sessions over WebSocket, with the TLS settings
	// of --grpc-listen; empty turns it off. If the default address is in use, the server runs without
	// this listener. Flag --console-listen, environment NERVIX_CONSOLE_LISTEN, default
	// 127.0.0.1:47420.
	ConsoleListen string
	// ConsoleOrigin: origin of other web pages that may open sessions, such as
	// https://app.example.com; may be repeated, or separated by commas. Flag --console-origin,
	// environment NERVIX_CONSOLE_ORIGIN, empty by default.
	ConsoleOrigin []string
	// HTTPListen: address of the HTTP endpoint listener; empty turns it off. Flag --http-listen,
	// environment NERVIX_HTTP_LISTEN, default 127.0.0.1:8080.
	HTTPListen string
	// HTTPSListen: address of the endpoint listener for virtual hosts with TLS; empty turns it off.
	// Flag --https-listen, environment NERVIX_HTTPS_LISTEN, default 127.0.0.1:8443.
	HTTPSListen string
	// ObservabilityListen: address of /livez, /readyz and /metrics; empty turns it off. Flag
	// --observability-listen, environment NERVIX_OBSERVABILITY_LISTEN, default 127.0.0.1:47392.
	ObservabilityListen string
	// InterconnectListen: address of the listener for other nodes; empty turns it off. Flag
	// --interconnect-listen, environment NERVIX_INTERCONNECT_LISTEN, empty by default.
	InterconnectListen string
	// InterconnectEndpoint: address at which other nodes reach this node. The node's certificate must
	// name its host. Defaults to --interconnect-listen. Flag --interconnect-endpoint, environment
	// NERVIX_INTERCONNECT_ENDPOINT, empty by default.
	InterconnectEndpoint string
	// InterconnectCertificate: PEM certificate chain of the node, with the URI
	// nervix://cluster/CLUSTER-ID/node/NODE-ID. Changed certificate, key and CA files are loaded
	// within three seconds. Flag --interconnect-certificate, environment
	// NERVIX_INTERCONNECT_CERTIFICATE, empty by default.
	InterconnectCertificate string
	// InterconnectKey: PEM private key of the node. Flag --interconnect-key, environment
	// NERVIX_INTERCONNECT_KEY, empty by default.
	InterconnectKey string
	// InterconnectCa: PEM certificate authorities that issue the certificates of nodes. Flag
	// --interconnect-ca, environment NERVIX_INTERCONNECT_CA, empty by default.
	InterconnectCa string
	// Seeds: interconnect addresses of the other nodes, separated by commas. The list may include
	// this node. Flag --seeds, environment NERVIX_SEEDS, empty by default.
	Seeds string
	// FoundCluster: founds a cluster if the store is empty and no seed knows of a cluster. Set it on
	// one node only. Once another node has joined, this node leaves a file beside its certificate,
	// whose name ends in .founded. While that file exists, it founds a cluster only when a majority
	// of the seeds has answered. Flag --found-cluster, environment NERVIX_FOUND_CLUSTER, default
	// false.
	FoundCluster bool
	// FoundAloneUntil: time, such as 2030-01-31T12:00:00Z, after which --found-cluster always needs
	// an answer from a majority of the seeds. This protects a founder that loses its .founded file
	// with its disk, or cannot write that file. Flag --found-alone-until, environment
	// NERVIX_FOUND_ALONE_UNTIL, empty by default.
	FoundAloneUntil string
	// NodeUnavailabilityInterval: time without an answer after which a node counts as lost and its
	// steps fail over. The minimum is 3s. 0s means 3s with replicas and 10s without. Leader elections
	// do not wait for this interval. Flag --node-unavailability-interval, environment
	// NERVIX_NODE_UNAVAILABILITY_INTERVAL, default 0s.
	NodeUnavailabilityInterval time.Duration
	// ReplicaCount: number of nodes besides the owner that keep a copy of each step's state, if the
	// cluster has that many. With 0, a step starts with empty state after a failover. The leader's
	// value applies. Flag --replica-count, environment NERVIX_REPLICA_COUNT, default 1, at least 0,
	// at most 8.
	ReplicaCount int
	// GRPCEndpoint: session address to which clients are redirected. Defaults to --grpc-listen, with
	// the host of --interconnect-endpoint if that listens on all interfaces. Flag --grpc-endpoint,
	// environment NERVIX_GRPC_ENDPOINT, empty by default.
	GRPCEndpoint string
	// ConsoleEndpoint: address to which WebSocket clients are redirected. Even on a single server,
	// --console-listen accepts only this host name and localhost. Derived from --console-listen by
	// default. Flag --console-endpoint, environment NERVIX_CONSOLE_ENDPOINT, empty by default.
	ConsoleEndpoint string
	// HTTPEndpoint: address that is advertised to HTTP senders. Derived from --http-listen by
	// default. Flag --http-endpoint, environment NERVIX_HTTP_ENDPOINT, empty by default.
	HTTPEndpoint string
	// HTTPSEndpoint: address that is advertised to HTTPS senders. Derived from --https-listen by
	// default. Flag --https-endpoint, environment NERVIX_HTTPS_ENDPOINT, empty by default.
	HTTPSEndpoint string
	// SuperuserName: name of the administrator that exists from the first start. A different name
	// adds a user, and leaves the earlier superuser unchanged. Flag --superuser-name, environment
	// NERVIX_SUPERUSER_NAME, default admin, not empty.
	SuperuserName string
	// SuperuserPassword: password of the superuser; only its hash is stored. Prefer
	// --superuser-password-file, because flags are visible in process lists. Empty keeps the stored
	// password. A superuser without a password is allowed only with loopback listeners. Flag
	// --superuser-password, environment NERVIX_SUPERUSER_PASSWORD, empty by default.
	SuperuserPassword string
	// SuperuserPasswordFile: file whose first line is the password of the superuser. Flag
	// --superuser-password-file, environment NERVIX_SUPERUSER_PASSWORD_FILE, empty by default.
	SuperuserPasswordFile string
	// NewUsersAreAdmins: makes CREATE USER grant ADMIN on the cluster, for scripts that do not use
	// GRANT. Otherwise a new user has no rights. Flag --new-users-are-admins, environment
	// NERVIX_NEW_USERS_ARE_ADMINS, default false.
	NewUsersAreAdmins bool
	// SecretsDir: directory of the secrets that clients and expressions name, each in a file
	// DOMAIN/NAME. Flag --secrets-dir, environment NERVIX_SECRETS_DIR, empty by default.
	SecretsDir string
	// SinkFolders: folder in which clients of TYPE FOLDER may write; may be repeated, or separated by
	// commas. Without this setting they cannot write anywhere. Flag --sink-folders, environment
	// NERVIX_SINK_FOLDERS, empty by default.
	SinkFolders []string
	// SourceFolders: folder in which FROM FILES of every domain may read; may be repeated, or
	// separated by commas. Without this setting or --domain-source-dir it cannot read any folder.
	// Flag --source-folders, environment NERVIX_SOURCE_FOLDERS, empty by default.
	SourceFolders []string
	// DomainSourceDir: directory with a folder or link DOMAIN for each domain, in which FROM FILES of
	// only that domain may read. Keep the directory outside --source-folders. Flag
	// --domain-source-dir, environment NERVIX_DOMAIN_SOURCE_DIR, empty by default.
	DomainSourceDir string
	// HostIdentityDomains: domain whose clients may log in with the cloud identity of this host or
	// pod; may be repeated, or separated by commas. Users with CHANGE on that domain can then use
	// every right of the identity. Without this setting the server never looks for one. Flag
	// --host-identity-domains, environment NERVIX_HOST_IDENTITY_DOMAINS, empty by default.
	HostIdentityDomains []string
	// HostIdentityEndpoints: origin, such as https://storage.example.com, that may receive the host's
	// token of Google or Azure, in addition to those clouds' own addresses; may be repeated, or
	// separated by commas. Flag --host-identity-endpoints, environment
	// NERVIX_HOST_IDENTITY_ENDPOINTS, empty by default.
	HostIdentityEndpoints []string
	// AuditLog: file to which logins and changes are appended as JSON lines; it may be rotated by
	// renaming. If it is not set or cannot be written, the lines go to standard error, whatever the
	// log level. Flag --audit-log, environment NERVIX_AUDIT_LOG, empty by default.
	AuditLog string
	// SessionLimit: maximum number of sessions on one node. Flag --session-limit, environment
	// NERVIX_SESSION_LIMIT, default 1024, at least 1, at most 65536.
	SessionLimit int
	// SessionLoginLimit: maximum number of connections without a session, and also of streams that
	// have not logged in. At the limit, a new one replaces the longest idle one from the address that
	// has the most. Flag --session-login-limit, environment NERVIX_SESSION_LOGIN_LIMIT, default 1024,
	// at least 1, at most 65536.
	SessionLoginLimit int
	// SessionRequestQueue: maximum number of unanswered commands in one session, including the
	// running command. Sending more is a protocol error. Flag --session-request-queue, environment
	// NERVIX_SESSION_REQUEST_QUEUE, default 64, at least 1, at most 4096.
	SessionRequestQueue int
	// SessionNoticeQueue: notices that may wait for a slow client; further ones are discarded and
	// counted. Flag --session-notice-queue, environment NERVIX_SESSION_NOTICE_QUEUE, default 1024, at
	// least 16, at most 65536.
	SessionNoticeQueue int
	// SessionRowWindow: frames of rows that may wait for a slow subscriber. When they are used up, a
	// BLOCKING subscription waits up to 10 s, and a DROPPING subscription discards rows. Flag
	// --session-row-window, environment NERVIX_SESSION_ROW_WINDOW, default 16, at least 1, at most
	// 1024.
	SessionRowWindow int
	// SessionFrameLimit: maximum size of one frame of a session. Flag --session-frame-limit,
	// environment NERVIX_SESSION_FRAME_LIMIT, default 8MiB, at least 64KiB, at most 64MiB.
	SessionFrameLimit Bytes
	// SessionIdleTimeout: time after which the server ends a silent session. An answer to a
	// keep-alive counts as activity. Flag --session-idle-timeout, environment
	// NERVIX_SESSION_IDLE_TIMEOUT, default 2m, at least 5s.
	SessionIdleTimeout time.Duration
	// HTTPMaxBodySize: maximum size of one record, which is a request body, or one line, document or
	// array element of a body. Flag --http-max-body-size, environment NERVIX_HTTP_MAX_BODY_SIZE,
	// default 8MiB, at least 1KiB, at most 1GiB.
	HTTPMaxBodySize Bytes
	// HTTPMaxStreamSize: maximum size of a body with several records. Records after the limit are
	// refused, and earlier records stay accepted. Flag --http-max-stream-size, environment
	// NERVIX_HTTP_MAX_STREAM_SIZE, default 4GiB, at least 1MiB.
	HTTPMaxStreamSize Bytes
	// HTTPMaxConnections: maximum number of connections to each endpoint listener. At the limit, a
	// new connection replaces the longest idle connection, or waits if all are busy. Flag
	// --http-max-connections, environment NERVIX_HTTP_MAX_CONNECTIONS, default 4096, at least 1, at
	// most 1000000.
	HTTPMaxConnections int
	// HTTPReadTimeout: time a client has for the TLS handshake and the request header, and the
	// longest time without progress in a body or answer. The minimum transfer rate of a body is
	// measured over this time. Flag --http-read-timeout, environment NERVIX_HTTP_READ_TIMEOUT,
	// default 30s, at least 100ms.
	HTTPReadTimeout time.Duration
	// HTTPIdleTimeout: time a keep-alive connection may stay open without a request. Flag
	// --http-idle-timeout, environment NERVIX_HTTP_IDLE_TIMEOUT, default 2m, at least 1s.
	HTTPIdleTimeout time.Duration
	// ProposalQueue: changes that may wait for consensus on one node; further ones are refused as
	// busy. Flag --proposal-queue, environment NERVIX_PROPOSAL_QUEUE, default 256, at least 1, at
	// most 65536.
	ProposalQueue int
	// ProposalSizeLimit: maximum size of one change in the consensus log; at most 7MiB with
	// --interconnect-listen. Flag --proposal-size-limit, environment NERVIX_PROPOSAL_SIZE_LIMIT,
	// default 4MiB, at least 64KiB, at most 64MiB.
	ProposalSizeLimit Bytes
	// RaftTick: heartbeat interval; an election starts after ten silent ticks. Flag --raft-tick,
	// environment NERVIX_RAFT_TICK, default 100ms, at least 10ms, at most 1s.
	RaftTick time.Duration
	// SnapshotLogEntries: number of applied entries after which the consensus log is compacted. A
	// quarter of them is kept for nodes that lag. Flag --snapshot-log-entries, environment
	// NERVIX_SNAPSHOT_LOG_ENTRIES, default 10000, at least 100.
	SnapshotLogEntries int
	// RebuildConsensusLog: moves a damaged consensus log to consensus.damaged-N, and starts a new log
	// from the stored state. An intact log is left alone. Refused in a cluster of several nodes, and
	// while the file state/INCOMPLETE marks the state as damaged too. Flag --rebuild-consensus-log,
	// environment NERVIX_REBUILD_CONSENSUS_LOG, default false.
	RebuildConsensusLog bool
	// DescribeStore: prints the generated id of the store's cluster (as birth), its applied index and
	// its voters, and exits. Flag --describe-store, environment NERVIX_DESCRIBE_STORE, default false.
	DescribeStore bool
	// RecoverCluster: generated id of a cluster that has lost its majority for good, as
	// --describe-store prints it. If the store belongs to that cluster, this node founds a new
	// cluster from the store. Recent changes may be missing. Flag --recover-cluster, environment
	// NERVIX_RECOVER_CLUSTER, empty by default.
	RecoverCluster string
	// RejoinCluster: generated id of a cluster that was recovered on another node. If the store
	// belongs to that cluster, this node sets its log and definitions aside, keeps the state of
	// steps, and joins the recovered cluster. It exits instead if its store is newer than the one
	// that was recovered. Flag --rejoin-cluster, environment NERVIX_REJOIN_CLUSTER, empty by default.
	RejoinCluster string
	// RejoinAnyway: the same id as for --rejoin-cluster. This node then joins even if its store is
	// newer than the one that was recovered, and the changes that only it has are lost. Flag
	// --rejoin-anyway, environment NERVIX_REJOIN_ANYWAY, empty by default.
	RejoinAnyway string
	// StoreMinFree: free disk space below which changes are refused and /readyz answers 503. 0 means
	// 64MiB, or a tenth of the disk if that is less. Flag --store-min-free, environment
	// NERVIX_STORE_MIN_FREE, default 0B.
	StoreMinFree Bytes
	// StoreCacheSize: size of the block cache that the databases of the store share. Flag
	// --store-cache-size, environment NERVIX_STORE_CACHE_SIZE, default 64MiB, at least 1MiB.
	StoreCacheSize Bytes
	// StateSnapshotInterval: longest time between snapshots of the state of steps, such as branches,
	// materialized rows, windows, keys and counters. A crash can lose the changes of this interval.
	// State that a source waits for is checkpointed at once. Flag --state-snapshot-interval,
	// environment NERVIX_STATE_SNAPSHOT_INTERVAL, default 1s, at least 10ms, at most 10m.
	StateSnapshotInterval time.Duration
	// ResourceMaxFiles: maximum number of files and folders in one upload. Flag --resource-max-files,
	// environment NERVIX_RESOURCE_MAX_FILES, default 10000, at least 1, at most 65536.
	ResourceMaxFiles int
	// ResourceMaxSize: maximum size of one upload. Flag --resource-max-size, environment
	// NERVIX_RESOURCE_MAX_SIZE, default 1GiB, at least 1KiB.
	ResourceMaxSize Bytes
	// ResourceMaxUploads: maximum number of simultaneous uploads to one node; further uploads are
	// refused as busy. Flag --resource-max-uploads, environment NERVIX_RESOURCE_MAX_UPLOADS, default
	// 4, at least 1, at most 256.
	ResourceMaxUploads int
	// ClientFiles: folder whose files the CONFIG of a client may name, in addition to mounted
	// resources; may be repeated. Flag --client-files, environment NERVIX_CLIENT_FILES, empty by
	// default.
	ClientFiles []string
	// MemoryLimit: memory that the process may use. The garbage collector works harder near the
	// limit, unless GOMEMLIMIT is set. 0B means three quarters of the memory of the control group or
	// machine. Flag --memory-limit, environment NERVIX_MEMORY_LIMIT, default 0B.
	MemoryLimit Bytes
	// MemoryHighWatermark: memory use at which all ingestors and generators pause. 0B means four
	// fifths of --memory-limit. Flag --memory-high-watermark, environment
	// NERVIX_MEMORY_HIGH_WATERMARK, default 0B.
	MemoryHighWatermark Bytes
	// MemoryLowWatermark: memory use at which paused ingestors resume. 0B means seven eighths of the
	// high watermark. Flag --memory-low-watermark, environment NERVIX_MEMORY_LOW_WATERMARK, default
	// 0B.
	MemoryLowWatermark Bytes
	// GuestMemory: total memory of WASM guest instances above which idle instances are closed. 0B
	// means a quarter of --memory-limit. Flag --guest-memory, environment NERVIX_GUEST_MEMORY,
	// default 0B.
	GuestMemory Bytes
	// BranchScanInterval: longest time between two scans for expired branches. Flag
	// --branch-scan-interval, environment NERVIX_BRANCH_SCAN_INTERVAL, default 30s, at least 10ms, at
	// most 1h.
	BranchScanInterval time.Duration
	// DeriveQuiesce: accepts ingestors without ON QUIESCE and supplies SUSPEND where the source
	// offers it, else BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST, and REJECT RETRY AFTER 1s for
	// endpoints. Flag --derive-quiesce, environment NERVIX_DERIVE_QUIESCE, default false.
	DeriveQuiesce bool
	// TransactionIdleTimeout: inactivity after which an OPEN transaction becomes EXPIRED. Flag
	// --transaction-idle-timeout, environment NERVIX_TRANSACTION_IDLE_TIMEOUT, default 30m, at least
	// 1m. Basis: CP-183.
	TransactionIdleTimeout time.Duration
	// TransactionMaxStatements: maximum number of statements in one transaction. Flag
	// --transaction-max-statements, environment NERVIX_TRANSACTION_MAX_STATEMENTS, default 1024, at
	// least 1, at most 65536. Basis: CP-184.
	TransactionMaxStatements int
	// TransactionMaxSourceBytes: maximum size of the statements of one transaction, in UTF-8. Flag
	// --transaction-max-source-bytes, environment NERVIX_TRANSACTION_MAX_SOURCE_BYTES, default 1MiB,
	// at least 1KiB, at most 64MiB. Basis: CP-185.
	TransactionMaxSourceBytes Bytes
	// TransactionMaxOpen: maximum number of OPEN and COMMITTING transactions in the cluster. Flag
	// --transaction-max-open, environment NERVIX_TRANSACTION_MAX_OPEN, default 128, at least 1, at
	// most 65536. Basis: CP-186.
	TransactionMaxOpen int
	// TransactionMaxOpenPerOwner: maximum number of OPEN and COMMITTING transactions of one user.
	// Flag --transaction-max-open-per-owner, environment NERVIX_TRANSACTION_MAX_OPEN_PER_OWNER,
	// default 16, at least 1, at most 65536. Basis: CP-186.
	TransactionMaxOpenPerOwner int
	// TransactionTombstoneRetention: time a finished transaction can be inspected. Flag
	// --transaction-tombstone-retention, environment NERVIX_TRANSACTION_TOMBSTONE_RETENTION, default
	// 24h, at least 1m. Basis: CP-187.
	TransactionTombstoneRetention time.Duration
	// CommandRetryValidity: time for which a client can retry a command under its reference, and can
	// read the result of a finished command. Flag --command-retry-validity, environment
	// NERVIX_COMMAND_RETRY_VALIDITY, default 15m, at least 1m, at most 24h. Basis: CC-005, CC-151.
	CommandRetryValidity time.Duration
	// CommandHistoryCapacity: maximum number of running, finished and expired commands that the
	// cluster remembers. Flag --command-history-capacity, environment
	// NERVIX_COMMAND_HISTORY_CAPACITY, default 65536, at least 16, at most 16777216. Basis: CC-026,
	// CC-152.
	CommandHistoryCapacity int
	// ShutdownTimeout: time after the first stop signal at which the server exits, even if its
	// shutdown is not finished. Flag --shutdown-timeout, environment NERVIX_SHUTDOWN_TIMEOUT, default
	// 50s, at least 1s. Basis: CP-361.
	ShutdownTimeout time.Duration
	// DrainTimeout: time that a shutdown has to move steps to other nodes and to finish the rows in
	// flight. If it is not set and --shutdown-timeout is 30s or less, it is three fifths of that.
	// Flag --drain-timeout, environment NERVIX_DRAIN_TIMEOUT, default 30s, at least 100ms. Basis:
	// CP-372, CP-414.
	DrainTimeout time.Duration
	// EntityGateTimeout: time that paused steps have to drain during a change or a move. After that
	// time the change is refused, and the old graph continues. Flag --entity-gate-timeout,
	// environment NERVIX_ENTITY_GATE_TIMEOUT, default 60s, at least 100ms. Basis: CP-412, CP-414.
	EntityGateTimeout time.Duration
	// AlterationDrainTimeout: time that a paused domain has to drain. After that time the change is
	// refused, and the old graph continues. STOP and rebuilds wait equally long, and then fail the
	// remaining rows. Flag --alteration-drain-timeout, environment NERVIX_ALTERATION_DRAIN_TIMEOUT,
	// default 60s, at least 100ms. Basis: CP-414.
	AlterationDrainTimeout time.Duration
	// LogLevel: lowest severity that is logged. Flag --log-level, environment NERVIX_LOG_LEVEL,
	// default info, one of debug, info, warn, error.
	LogLevel string
	// LogFormat: format of the log lines on standard error. Flag --log-format, environment
	// NERVIX_LOG_FORMAT, default text, one of text, json.
	LogFormat string

	flags *pflag.FlagSet
}

// NewServer gives the settings at their defaults.
func NewServer() *Server {
	return &Server{
		AlterationDrainTimeout:        1 * time.Minute,
		BranchScanInterval:            30 * time.Second,
		ClusterID:                     "nervix",
		CommandHistoryCapacity:        65536,
		CommandRetryValidity:          15 * time.Minute,
		ConsoleListen:                 "127.0.0.1:47420",
		DBPath:                        "nervix-data",
		DeriveQuiesce:                 false,
		DescribeStore:                 false,
		DrainTimeout:                  30 * time.Second,
		EntityGateTimeout:             1 * time.Minute,
		FoundCluster:                  false,
		GRPCAllowPlaintext:            false,
		GRPCListen:                    "127.0.0.1:47391",
		GuestMemory:                   0,
		HTTPIdleTimeout:               2 * time.Minute,
		HTTPListen:                    "127.0.0.1:8080",
		HTTPMaxBodySize:               8 * MiB,
		HTTPMaxConnections:            4096,
		HTTPMaxStreamSize:             4 * GiB,
		HTTPReadTimeout:               30 * time.Second,
		HTTPSListen:                   "127.0.0.1:8443",
		LogFormat:                     "text",
		LogLevel:                      "info",
		MemoryHighWatermark:           0,
		MemoryLimit:                   0,
		MemoryLowWatermark:            0,
		NewUsersAreAdmins:             false,
		NodeID:                        "node-1",
		NodeUnavailabilityInterval:    0,
		ObservabilityListen:           "127.0.0.1:47392",
		ProposalQueue:                 256,
		ProposalSizeLimit:             4 * MiB,
		RaftTick:                      100 * time.Millisecond,
		RebuildConsensusLog:           false,
		ReplicaCount:                  1,
		ResourceMaxFiles:              10000,
		ResourceMaxSize:               1 * GiB,
		ResourceMaxUploads:            4,
		SessionFrameLimit:             8 * MiB,
		SessionIdleTimeout:            2 * time.Minute,
		SessionLimit:                  1024,
		SessionLoginLimit:             1024,
		SessionNoticeQueue:            1024,
		SessionRequestQueue:           64,
		SessionRowWindow:              16,
		ShutdownTimeout:               50 * time.Second,
		SnapshotLogEntries:            10000,
		StateSnapshotInterval:         1 * time.Second,
		StoreCacheSize:                64 * MiB,
		StoreMinFree:                  0,
		SuperuserName:                 "admin",
		TransactionIdleTimeout:        30 * time.Minute,
		TransactionMaxOpen:            128,
		TransactionMaxOpenPerOwner:    16,
		TransactionMaxSourceBytes:     1 * MiB,
		TransactionMaxStatements:      1024,
		TransactionTombstoneRetention: 24 * time.Hour,
	}
}

// Register adds the flags to a set; their defaults are the current values.
func (s *Server) Register(flags *pflag.FlagSet) {
	s.flags = flags
	flags.StringVarP(&s.DBPath, "db-path", "", s.DBPath, "Directory of the store, which holds everything that survives a restart. A relative path starts at the working directory. Environment: NERVIX_DB_PATH")
	flags.StringVarP(&s.NodeID, "node-id", "", s.NodeID, "Name of the node in its cluster; it must not change during the life of a store. Environment: NERVIX_NODE_ID")
	flags.StringVarP(&s.ClusterID, "cluster-id", "", s.ClusterID, "Name of the cluster, which must match the certificates of its nodes. This is not the generated id that --recover-cluster takes. Environment: NERVIX_CLUSTER_ID")
	flags.StringVarP(&s.GRPCListen, "grpc-listen", "", s.GRPCListen, "Address of the session listener for clients. Environment: NERVIX_GRPC_LISTEN")
	flags.StringVarP(&s.GRPCTLSCertFile, "grpc-tls-cert-file", "", s.GRPCTLSCertFile, "PEM certificate chain of the session listener. Together with its key it turns TLS on. New connections use changed files without a restart. Environment: NERVIX_GRPC_TLS_CERT_FILE")
	flags.StringVarP(&s.GRPCTLSKeyFile, "grpc-tls-key-file", "", s.GRPCTLSKeyFile, "PEM private key of the session listener. Environment: NERVIX_GRPC_TLS_KEY_FILE")
	flags.StringVarP(&s.GRPCTLSClientCaFile, "grpc-tls-client-ca-file", "", s.GRPCTLSClientCaFile, "PEM certificate authorities for clients. If set, every client must present a certificate that one of them signed, in addition to its password or token. Environment: NERVIX_GRPC_TLS_CLIENT_CA_FILE")
	flags.BoolVarP(&s.GRPCAllowPlaintext, "grpc-allow-plaintext", "", s.GRPCAllowPlaintext, "Serves sessions without TLS on an address that is not loopback; passwords then cross the network in plain text. Environment: NERVIX_GRPC_ALLOW_PLAINTEXT")
	flags.StringVarP(&s.ConsoleListen, "console-listen", "", s.ConsoleListen, "Address of the web console and of sessions over WebSocket, with the TLS settings of --grpc-listen; empty turns it off. If the default address is in use, the server runs without this listener. Environment: NERVIX_CONSOLE_LISTEN")
	flags.StringArrayVarP(&s.ConsoleOrigin, "console-origin", "", s.ConsoleOrigin, "Origin of other web pages that may open sessions, such as https://app.example.com; may be repeated, or separated by commas. Environment: NERVIX_CONSOLE_ORIGIN")
	flags.StringVarP(&s.HTTPListen, "http-listen", "", s.HTTPListen, "Address of the HTTP endpoint listener; empty turns it off. Environment: NERVIX_HTTP_LISTEN")
	flags.StringVarP(&s.HTTPSListen, "https-listen", "", s.HTTPSListen, "Address of the endpoint listener for virtual hosts with TLS; empty turns it off. Environment: NERVIX_HTTPS_LISTEN")
	flags.StringVarP(&s.ObservabilityListen, "observability-listen", "", s.ObservabilityListen, "Address of /livez, /readyz and /metrics; empty turns it off. Environment: NERVIX_OBSERVABILITY_LISTEN")
	flags.StringVarP(&s.InterconnectListen, "interconnect-listen", "", s.InterconnectListen, "Address of the listener for other nodes; empty turns it off. Environment: NERVIX_INTERCONNECT_LISTEN")
	flags.StringVarP(&s.InterconnectEndpoint, "interconnect-endpoint", "", s.InterconnectEndpoint, "Address at which other nodes reach this node. The node's certificate must name its host. Defaults to --interconnect-listen. Environment: NERVIX_INTERCONNECT_ENDPOINT")
	flags.StringVarP(&s.InterconnectCertificate, "interconnect-certificate", "", s.InterconnectCertificate, "PEM certificate chain of the node, with the URI nervix://cluster/CLUSTER-ID/node/NODE-ID. Changed certificate, key and CA files are loaded within three seconds. Environment: NERVIX_INTERCONNECT_CERTIFICATE")
	flags.StringVarP(&s.InterconnectKey, "interconnect-key", "", s.InterconnectKey, "PEM private key of the node. Environment: NERVIX_INTERCONNECT_KEY")
	flags.StringVarP(&s.InterconnectCa, "interconnect-ca", "", s.InterconnectCa, "PEM certificate authorities that issue the certificates of nodes. Environment: NERVIX_INTERCONNECT_CA")
	flags.StringVarP(&s.Seeds, "seeds", "", s.Seeds, "Interconnect addresses of the other nodes, separated by commas. The list may include this node. Environment: NERVIX_SEEDS")
	flags.BoolVarP(&s.FoundCluster, "found-cluster", "", s.FoundCluster, "Founds a cluster if the store is empty and no seed knows of a cluster. Set it on one node only. Once another node has joined, this node leaves a file beside its certificate, whose name ends in .founded. While that file exists, it founds a cluster only when a majority of the seeds has answered. Environment: NERVIX_FOUND_CLUSTER")
	flags.StringVarP(&s.FoundAloneUntil, "found-alone-until", "", s.FoundAloneUntil, "Time, such as 2030-01-31T12:00:00Z, after which --found-cluster always needs an answer from a majority of the seeds. This protects a founder that loses its .founded file with its disk, or cannot write that file. Environment: NERVIX_FOUND_ALONE_UNTIL")
	flags.DurationVarP(&s.NodeUnavailabilityInterval, "node-unavailability-interval", "", s.NodeUnavailabilityInterval, "Time without an answer after which a node counts as lost and its steps fail over. The minimum is 3s. 0s means 3s with replicas and 10s without. Leader elections do not wait for this interval. Environment: NERVIX_NODE_UNAVAILABILITY_INTERVAL")
	flags.IntVarP(&s.ReplicaCount, "replica-count", "", s.ReplicaCount, "Number of nodes besides the owner that keep a copy of each step's state, if the cluster has that many. With 0, a step starts with empty state after a failover. The leader's value applies. Environment: NERVIX_REPLICA_COUNT")
	flags.StringVarP(&s.GRPCEndpoint, "grpc-endpoint", "", s.GRPCEndpoint, "Session address to which clients are redirected. Defaults to --grpc-listen, with the host of --interconnect-endpoint if that listens on all interfaces. Environment: NERVIX_GRPC_ENDPOINT")
	flags.StringVarP(&s.ConsoleEndpoint, "console-endpoint", "", s.ConsoleEndpoint, "Address to which WebSocket clients are redirected. Even on a single server, --console-listen accepts only this host name and localhost. Derived from --console-listen by default. Environment: NERVIX_CONSOLE_ENDPOINT")
	flags.StringVarP(&s.HTTPEndpoint, "http-endpoint", "", s.HTTPEndpoint, "Address that is advertised to HTTP senders. Derived from --http-listen by default. Environment: NERVIX_HTTP_ENDPOINT")
	flags.StringVarP(&s.HTTPSEndpoint, "https-endpoint", "", s.HTTPSEndpoint, "Address that is advertised to HTTPS senders. Derived from --https-listen by default. Environment: NERVIX_HTTPS_ENDPOINT")
	flags.StringVarP(&s.SuperuserName, "superuser-name", "", s.SuperuserName, "Name of the administrator that exists from the first start. A different name adds a user, and leaves the earlier superuser unchanged. Environment: NERVIX_SUPERUSER_NAME")
	flags.StringVarP(&s.SuperuserPassword, "superuser-password", "", s.SuperuserPassword, "Password of the superuser; only its hash is stored. Prefer --superuser-password-file, because flags are visible in process lists. Empty keeps the stored password. A superuser without a password is allowed only with loopback listeners. Environment: NERVIX_SUPERUSER_PASSWORD")
	flags.StringVarP(&s.SuperuserPasswordFile, "superuser-password-file", "", s.SuperuserPasswordFile, "File whose first line is the password of the superuser. Environment: NERVIX_SUPERUSER_PASSWORD_FILE")
	flags.BoolVarP(&s.NewUsersAreAdmins, "new-users-are-admins", "", s.NewUsersAreAdmins, "Makes CREATE USER grant ADMIN on the cluster, for scripts that do not use GRANT. Otherwise a new user has no rights. Environment: NERVIX_NEW_USERS_ARE_ADMINS")
	flags.StringVarP(&s.SecretsDir, "secrets-dir", "", s.SecretsDir, "Directory of the secrets that clients and expressions name, each in a file DOMAIN/NAME. Environment: NERVIX_SECRETS_DIR")
	flags.StringArrayVarP(&s.SinkFolders, "sink-folders", "", s.SinkFolders, "Folder in which clients of TYPE FOLDER may write; may be repeated, or separated by commas. Without this setting they cannot write anywhere. Environment: NERVIX_SINK_FOLDERS")
	flags.StringArrayVarP(&s.SourceFolders, "source-folders", "", s.SourceFolders, "Folder in which FROM FILES of every domain may read; may be repeated, or separated by commas. Without this setting or --domain-source-dir it cannot read any folder. Environment: NERVIX_SOURCE_FOLDERS")
	flags.StringVarP(&s.DomainSourceDir, "domain-source-dir", "", s.DomainSourceDir, "Directory with a folder or link DOMAIN for each domain, in which FROM FILES of only that domain may read. Keep the directory outside --source-folders. Environment: NERVIX_DOMAIN_SOURCE_DIR")
	flags.StringArrayVarP(&s.HostIdentityDomains, "host-identity-domains", "", s.HostIdentityDomains, "Domain whose clients may log in with the cloud identity of this host or pod; may be repeated, or separated by commas. Users with CHANGE on that domain can then use every right of the identity. Without this setting the server never looks for one. Environment: NERVIX_HOST_IDENTITY_DOMAINS")
	flags.StringArrayVarP(&s.HostIdentityEndpoints, "host-identity-endpoints", "", s.HostIdentityEndpoints, "Origin, such as https://storage.example.com, that may receive the host's token of Google or Azure, in addition to those clouds' own addresses; may be repeated, or separated by commas. Environment: NERVIX_HOST_IDENTITY_ENDPOINTS")
	flags.StringVarP(&s.AuditLog, "audit-log", "", s.AuditLog, "File to which logins and changes are appended as JSON lines; it may be rotated by renaming. If it is not set or cannot be written, the lines go to standard error, whatever the log level. Environment: NERVIX_AUDIT_LOG")
	flags.IntVarP(&s.SessionLimit, "session-limit", "", s.SessionLimit, "Maximum number of sessions on one node. Environment: NERVIX_SESSION_LIMIT")
	flags.IntVarP(&s.SessionLoginLimit, "session-login-limit", "", s.SessionLoginLimit, "Maximum number of connections without a session, and also of streams that have not logged in. At the limit, a new one replaces the longest idle one from the address that has the most. Environment: NERVIX_SESSION_LOGIN_LIMIT")
	flags.IntVarP(&s.SessionRequestQueue, "session-request-queue", "", s.SessionRequestQueue, "Maximum number of unanswered commands in one session, including the running command. Sending more is a protocol error. Environment: NERVIX_SESSION_REQUEST_QUEUE")
	flags.IntVarP(&s.SessionNoticeQueue, "session-notice-queue", "", s.SessionNoticeQueue, "Notices that may wait for a slow client; further ones are discarded and counted. Environment: NERVIX_SESSION_NOTICE_QUEUE")
	flags.IntVarP(&s.SessionRowWindow, "session-row-window", "", s.SessionRowWindow, "Frames of rows that may wait for a slow subscriber. When they are used up, a BLOCKING subscription waits up to 10 s, and a DROPPING subscription discards rows. Environment: NERVIX_SESSION_ROW_WINDOW")
	flags.VarP(&s.SessionFrameLimit, "session-frame-limit", "", "Maximum size of one frame of a session. Environment: NERVIX_SESSION_FRAME_LIMIT")
	flags.DurationVarP(&s.SessionIdleTimeout, "session-idle-timeout", "", s.SessionIdleTimeout, "Time after which the server ends a silent session. An answer to a keep-alive counts as activity. Environment: NERVIX_SESSION_IDLE_TIMEOUT")
	flags.VarP(&s.HTTPMaxBodySize, "http-max-body-size", "", "Maximum size of one record, which is a request body, or one line, document or array element of a body. Environment: NERVIX_HTTP_MAX_BODY_SIZE")
	flags.VarP(&s.HTTPMaxStreamSize, "http-max-stream-size", "", "Maximum size of a body with several records. Records after the limit are refused, and earlier records stay accepted. Environment: NERVIX_HTTP_MAX_STREAM_SIZE")
	flags.IntVarP(&s.HTTPMaxConnections, "http-max-connections", "", s.HTTPMaxConnections, "Maximum number of connections to each endpoint listener. At the limit, a new connection replaces the longest idle connection, or waits if all are busy. Environment: NERVIX_HTTP_MAX_CONNECTIONS")
	flags.DurationVarP(&s.HTTPReadTimeout, "http-read-timeout", "", s.HTTPReadTimeout, "Time a client has for the TLS handshake and the request header, and the longest time without progress in a body or answer. The minimum transfer rate of a body is measured over this time. Environment: NERVIX_HTTP_READ_TIMEOUT")
	flags.DurationVarP(&s.HTTPIdleTimeout, "http-idle-timeout", "", s.HTTPIdleTimeout, "Time a keep-alive connection may stay open without a request. Environment: NERVIX_HTTP_IDLE_TIMEOUT")
	flags.IntVarP(&s.ProposalQueue, "proposal-queue", "", s.ProposalQueue, "Changes that may wait for consensus on one node; further ones are refused as busy. Environment: NERVIX_PROPOSAL_QUEUE")
	flags.VarP(&s.ProposalSizeLimit, "proposal-size-limit", "", "Maximum size of one change in the consensus log; at most 7MiB with --interconnect-listen. Environment: NERVIX_PROPOSAL_SIZE_LIMIT")
	flags.DurationVarP(&s.RaftTick, "raft-tick", "", s.RaftTick, "Heartbeat interval; an election starts after ten silent ticks. Environment: NERVIX_RAFT_TICK")
	flags.IntVarP(&s.SnapshotLogEntries, "snapshot-log-entries", "", s.SnapshotLogEntries, "Number of applied entries after which the consensus log is compacted. A quarter of them is kept for nodes that lag. Environment: NERVIX_SNAPSHOT_LOG_ENTRIES")
	flags.BoolVarP(&s.RebuildConsensusLog, "rebuild-consensus-log", "", s.RebuildConsensusLog, "Moves a damaged consensus log to consensus.damaged-N, and starts a new log from the stored state. An intact log is left alone. Refused in a cluster of several nodes, and while the file state/INCOMPLETE marks the state as damaged too. Environment: NERVIX_REBUILD_CONSENSUS_LOG")
	flags.BoolVarP(&s.DescribeStore, "describe-store", "", s.DescribeStore, "Prints the generated id of the store's cluster (as birth), its applied index and its voters, and exits. Environment: NERVIX_DESCRIBE_STORE")
	flags.StringVarP(&s.RecoverCluster, "recover-cluster", "", s.RecoverCluster, "Generated id of a cluster that has lost its majority for good, as --describe-store prints it. If the store belongs to that cluster, this node founds a new cluster from the store. Recent changes may be missing. Environment: NERVIX_RECOVER_CLUSTER")
	flags.StringVarP(&s.RejoinCluster, "rejoin-cluster", "", s.RejoinCluster, "Generated id of a cluster that was recovered on another node. If the store belongs to that cluster, this node sets its log and definitions aside, keeps the state of steps, and joins the recovered cluster. It exits instead if its store is newer than the one that was recovered. Environment: NERVIX_REJOIN_CLUSTER")
	flags.StringVarP(&s.RejoinAnyway, "rejoin-anyway", "", s.RejoinAnyway, "The same id as for --rejoin-cluster. This node then joins even if its store is newer than the one that was recovered, and the changes that only it has are lost. Environment: NERVIX_REJOIN_ANYWAY")
	flags.VarP(&s.StoreMinFree, "store-min-free", "", "Free disk space below which changes are refused and /readyz answers 503. 0 means 64MiB, or a tenth of the disk if that is less. Environment: NERVIX_STORE_MIN_FREE")
	flags.VarP(&s.StoreCacheSize, "store-cache-size", "", "Size of the block cache that the databases of the store share. Environment: NERVIX_STORE_CACHE_SIZE")
	flags.DurationVarP(&s.StateSnapshotInterval, "state-snapshot-interval", "", s.StateSnapshotInterval, "Longest time between snapshots of the state of steps, such as branches, materialized rows, windows, keys and counters. A crash can lose the changes of this interval. State that a source waits for is checkpointed at once. Environment: NERVIX_STATE_SNAPSHOT_INTERVAL")
	flags.IntVarP(&s.ResourceMaxFiles, "resource-max-files", "", s.ResourceMaxFiles, "Maximum number of files and folders in one upload. Environment: NERVIX_RESOURCE_MAX_FILES")
	flags.VarP(&s.ResourceMaxSize, "resource-max-size", "", "Maximum size of one upload. Environment: NERVIX_RESOURCE_MAX_SIZE")
	flags.IntVarP(&s.ResourceMaxUploads, "resource-max-uploads", "", s.ResourceMaxUploads, "Maximum number of simultaneous uploads to one node; further uploads are refused as busy. Environment: NERVIX_RESOURCE_MAX_UPLOADS")
	flags.StringArrayVarP(&s.ClientFiles, "client-files", "", s.ClientFiles, "Folder whose files the CONFIG of a client may name, in addition to mounted resources; may be repeated. Environment: NERVIX_CLIENT_FILES")
	flags.VarP(&s.MemoryLimit, "memory-limit", "", "Memory that the process may use. The garbage collector works harder near the limit, unless GOMEMLIMIT is set. 0B means three quarters of the memory of the control group or machine. Environment: NERVIX_MEMORY_LIMIT")
	flags.VarP(&s.MemoryHighWatermark, "memory-high-watermark", "", "Memory use at which all ingestors and generators pause. 0B means four fifths of --memory-limit. Environment: NERVIX_MEMORY_HIGH_WATERMARK")
	flags.VarP(&s.MemoryLowWatermark, "memory-low-watermark", "", "Memory use at which paused ingestors resume. 0B means seven eighths of the high watermark. Environment: NERVIX_MEMORY_LOW_WATERMARK")
	flags.VarP(&s.GuestMemory, "guest-memory", "", "Total memory of WASM guest instances above which idle instances are closed. 0B means a quarter of --memory-limit. Environment: NERVIX_GUEST_MEMORY")
	flags.DurationVarP(&s.BranchScanInterval, "branch-scan-interval", "", s.BranchScanInterval, "Longest time between two scans for expired branches. Environment: NERVIX_BRANCH_SCAN_INTERVAL")
	flags.BoolVarP(&s.DeriveQuiesce, "derive-quiesce", "", s.DeriveQuiesce, "Accepts ingestors without ON QUIESCE and supplies SUSPEND where the source offers it, else BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST, and REJECT RETRY AFTER 1s for endpoints. Environment: NERVIX_DERIVE_QUIESCE")
	flags.DurationVarP(&s.TransactionIdleTimeout, "transaction-idle-timeout", "", s.TransactionIdleTimeout, "Inactivity after which an OPEN transaction becomes EXPIRED. Environment: NERVIX_TRANSACTION_IDLE_TIMEOUT")
	flags.IntVarP(&s.TransactionMaxStatements, "transaction-max-statements", "", s.TransactionMaxStatements, "Maximum number of statements in one transaction. Environment: NERVIX_TRANSACTION_MAX_STATEMENTS")
	flags.VarP(&s.TransactionMaxSourceBytes, "transaction-max-source-bytes", "", "Maximum size of the statements of one transaction, in UTF-8. Environment: NERVIX_TRANSACTION_MAX_SOURCE_BYTES")
	flags.IntVarP(&s.TransactionMaxOpen, "transaction-max-open", "", s.TransactionMaxOpen, "Maximum number of OPEN and COMMITTING transactions in the cluster. Environment: NERVIX_TRANSACTION_MAX_OPEN")
	flags.IntVarP(&s.TransactionMaxOpenPerOwner, "transaction-max-open-per-owner", "", s.TransactionMaxOpenPerOwner, "Maximum number of OPEN and COMMITTING transactions of one user. Environment: NERVIX_TRANSACTION_MAX_OPEN_PER_OWNER")
	flags.DurationVarP(&s.TransactionTombstoneRetention, "transaction-tombstone-retention", "", s.TransactionTombstoneRetention, "Time a finished transaction can be inspected. Environment: NERVIX_TRANSACTION_TOMBSTONE_RETENTION")
	flags.DurationVarP(&s.CommandRetryValidity, "command-retry-validity", "", s.CommandRetryValidity, "Time for which a client can retry a command under its reference, and can read the result of a finished command. Environment: NERVIX_COMMAND_RETRY_VALIDITY")
	flags.IntVarP(&s.CommandHistoryCapacity, "command-history-capacity", "", s.CommandHistoryCapacity, "Maximum number of running, finished and expired commands that the cluster remembers. Environment: NERVIX_COMMAND_HISTORY_CAPACITY")
	flags.DurationVarP(&s.ShutdownTimeout, "shutdown-timeout", "", s.ShutdownTimeout, "Time after the first stop signal at which the server exits, even if its shutdown is not finished. Environment: NERVIX_SHUTDOWN_TIMEOUT")
	flags.DurationVarP(&s.DrainTimeout, "drain-timeout", "", s.DrainTimeout, "Time that a shutdown has to move steps to other nodes and to finish the rows in flight. If it is not set and --shutdown-timeout is 30s or less, it is three fifths of that. Environment: NERVIX_DRAIN_TIMEOUT")
	flags.DurationVarP(&s.EntityGateTimeout, "entity-gate-timeout", "", s.EntityGateTimeout, "Time that paused steps have to drain during a change or a move. After that time the change is refused, and the old graph continues. Environment: NERVIX_ENTITY_GATE_TIMEOUT")
	flags.DurationVarP(&s.AlterationDrainTimeout, "alteration-drain-timeout", "", s.AlterationDrainTimeout, "Time that a paused domain has to drain. After that time the change is refused, and the old graph continues. STOP and rebuilds wait equally long, and then fail the remaining rows. Environment: NERVIX_ALTERATION_DRAIN_TIMEOUT")
	flags.StringVarP(&s.LogLevel, "log-level", "", s.LogLevel, "Lowest severity that is logged. Environment: NERVIX_LOG_LEVEL")
	flags.StringVarP(&s.LogFormat, "log-format", "", s.LogFormat, "Format of the log lines on standard error. Environment: NERVIX_LOG_FORMAT")
}

// Load takes the environment twin of every flag that was not given; an empty variable counts as
// absent. Call it after the flags were parsed; without Register the environment alone counts. All
// faults are joined.
func (s *Server) Load(lookup LookupEnv) error {
	if s.flags == nil {
		s.Register(pflag.NewFlagSet("nervix-server", pflag.ContinueOnError))
	}
	return loadEnvironment(s.flags, ServerSettings(), lookup)
}

// Validate checks bounds, choices, addresses and the rules between settings. All faults are
// joined.
func (s *Server) Validate() error {
	var found faults
	if s.DBPath == "" {
		found.add("db-path", "NERVIX_DB_PATH", "must not be empty")
	}
	if s.NodeID == "" {
		found.add("node-id", "NERVIX_NODE_ID", "must not be empty")
	}
	if s.ClusterID == "" {
		found.add("cluster-id", "NERVIX_CLUSTER_ID", "must not be empty")
	}
	if !isAddress(s.GRPCListen) {
		found.add("grpc-listen", "NERVIX_GRPC_LISTEN", "must be a host:port address")
	}
	if s.ConsoleListen != "" && !isAddress(s.ConsoleListen) {
		found.add("console-listen", "NERVIX_CONSOLE_LISTEN", "must be a host:port address")
	}
	if s.HTTPListen != "" && !isAddress(s.HTTPListen) {
		found.add("http-listen", "NERVIX_HTTP_LISTEN", "must be a host:port address")
	}
	if s.HTTPSListen != "" && !isAddress(s.HTTPSListen) {
		found.add("https-listen", "NERVIX_HTTPS_LISTEN", "must be a host:port address")
	}
	if s.ObservabilityListen != "" && !isAddress(s.ObservabilityListen) {
		found.add("observability-listen", "NERVIX_OBSERVABILITY_LISTEN", "must be a host:port address")
	}
	if s.InterconnectListen != "" && !isAddress(s.InterconnectListen) {
		found.add("interconnect-listen", "NERVIX_INTERCONNECT_LISTEN", "must be a host:port address")
	}
	if s.InterconnectEndpoint != "" && !isAddress(s.InterconnectEndpoint) {
		found.add("interconnect-endpoint", "NERVIX_INTERCONNECT_ENDPOINT", "must be a host:port address")
	}
	if s.Seeds != "" && !areAddresses(s.Seeds) {
		found.add("seeds", "NERVIX_SEEDS", "must be a host:port address")
	}
	if s.ReplicaCount < 0 || s.ReplicaCount > 8 {
		found.add("replica-count", "NERVIX_REPLICA_COUNT", "must lie between 0 and 8")
	}
	if s.GRPCEndpoint != "" && !isAddress(s.GRPCEndpoint) {
		found.add("grpc-endpoint", "NERVIX_GRPC_ENDPOINT", "must be a host:port address")
	}
	if s.ConsoleEndpoint != "" && !isAddress(s.ConsoleEndpoint) {
		found.add("console-endpoint", "NERVIX_CONSOLE_ENDPOINT", "must be a host:port address")
	}
	if s.HTTPEndpoint != "" && !isAddress(s.HTTPEndpoint) {
		found.add("http-endpoint", "NERVIX_HTTP_ENDPOINT", "must be a host:port address")
	}
	if s.HTTPSEndpoint != "" && !isAddress(s.HTTPSEndpoint) {
		found.add("https-endpoint", "NERVIX_HTTPS_ENDPOINT", "must be a host:port address")
	}
	if s.SuperuserName == "" {
		found.add("superuser-name", "NERVIX_SUPERUSER_NAME", "must not be empty")
	}
	if s.SessionLimit < 1 || s.SessionLimit > 65536 {
		found.add("session-limit", "NERVIX_SESSION_LIMIT", "must lie between 1 and 65536")
	}
	if s.SessionLoginLimit < 1 || s.SessionLoginLimit > 65536 {
		found.add("session-login-limit", "NERVIX_SESSION_LOGIN_LIMIT", "must lie between 1 and 65536")
	}
	if s.SessionRequestQueue < 1 || s.SessionRequestQueue > 4096 {
		found.add("session-request-queue", "NERVIX_SESSION_REQUEST_QUEUE", "must lie between 1 and 4096")
	}
	if s.SessionNoticeQueue < 16 || s.SessionNoticeQueue > 65536 {
		found.add("session-notice-queue", "NERVIX_SESSION_NOTICE_QUEUE", "must lie between 16 and 65536")
	}
	if s.SessionRowWindow < 1 || s.SessionRowWindow > 1024 {
		found.add("session-row-window", "NERVIX_SESSION_ROW_WINDOW", "must lie between 1 and 1024")
	}
	if s.SessionFrameLimit < 64*KiB || s.SessionFrameLimit > 64*MiB {
		found.add("session-frame-limit", "NERVIX_SESSION_FRAME_LIMIT", "must lie between 64KiB and 64MiB")
	}
	if s.SessionIdleTimeout < 5*time.Second {
		found.add("session-idle-timeout", "NERVIX_SESSION_IDLE_TIMEOUT", "must be at least 5s")
	}
	if s.HTTPMaxBodySize < 1*KiB || s.HTTPMaxBodySize > 1*GiB {
		found.add("http-max-body-size", "NERVIX_HTTP_MAX_BODY_SIZE", "must lie between 1KiB and 1GiB")
	}
	if s.HTTPMaxStreamSize < 1*MiB {
		found.add("http-max-stream-size", "NERVIX_HTTP_MAX_STREAM_SIZE", "must be at least 1MiB")
	}
	if s.HTTPMaxConnections < 1 || s.HTTPMaxConnections > 1000000 {
		found.add("http-max-connections", "NERVIX_HTTP_MAX_CONNECTIONS", "must lie between 1 and 1000000")
	}
	if s.HTTPReadTimeout < 100*time.Millisecond {
		found.add("http-read-timeout", "NERVIX_HTTP_READ_TIMEOUT", "must be at least 100ms")
	}
	if s.HTTPIdleTimeout < 1*time.Second {
		found.add("http-idle-timeout", "NERVIX_HTTP_IDLE_TIMEOUT", "must be at least 1s")
	}
	if s.ProposalQueue < 1 || s.ProposalQueue > 65536 {
		found.add("proposal-queue", "NERVIX_PROPOSAL_QUEUE", "must lie between 1 and 65536")
	}
	if s.ProposalSizeLimit < 64*KiB || s.ProposalSizeLimit > 64*MiB {
		found.add("proposal-size-limit", "NERVIX_PROPOSAL_SIZE_LIMIT", "must lie between 64KiB and 64MiB")
	}
	if s.RaftTick < 10*time.Millisecond || s.RaftTick > 1*time.Second {
		found.add("raft-tick", "NERVIX_RAFT_TICK", "must lie between 10ms and 1s")
	}
	if s.SnapshotLogEntries < 100 {
		found.add("snapshot-log-entries", "NERVIX_SNAPSHOT_LOG_ENTRIES", "must be at least 100")
	}
	if s.StoreCacheSize < 1*MiB {
		found.add("store-cache-size", "NERVIX_STORE_CACHE_SIZE", "must be at least 1MiB")
	}
	if s.StateSnapshotInterval < 10*time.Millisecond || s.StateSnapshotInterval > 10*time.Minute {
		found.add("state-snapshot-interval", "NERVIX_STATE_SNAPSHOT_INTERVAL", "must lie between 10ms and 10m")
	}
	if s.ResourceMaxFiles < 1 || s.ResourceMaxFiles > 65536 {
		found.add("resource-max-files", "NERVIX_RESOURCE_MAX_FILES", "must lie between 1 and 65536")
	}
	if s.ResourceMaxSize < 1*KiB {
		found.add("resource-max-size", "NERVIX_RESOURCE_MAX_SIZE", "must be at least 1KiB")
	}
	if s.ResourceMaxUploads < 1 || s.ResourceMaxUploads > 256 {
		found.add("resource-max-uploads", "NERVIX_RESOURCE_MAX_UPLOADS", "must lie between 1 and 256")
	}
	if s.BranchScanInterval < 10*time.Millisecond || s.BranchScanInterval > 1*time.Hour {
		found.add("branch-scan-interval", "NERVIX_BRANCH_SCAN_INTERVAL", "must lie between 10ms and 1h")
	}
	if s.TransactionIdleTimeout < 1*time.Minute {
		found.add("transaction-idle-timeout", "NERVIX_TRANSACTION_IDLE_TIMEOUT", "must be at least 1m")
	}
	if s.TransactionMaxStatements < 1 || s.TransactionMaxStatements > 65536 {
		found.add("transaction-max-statements", "NERVIX_TRANSACTION_MAX_STATEMENTS", "must lie between 1 and 65536")
	}
	if s.TransactionMaxSourceBytes < 1*KiB || s.TransactionMaxSourceBytes > 64*MiB {
		found.add("transaction-max-source-bytes", "NERVIX_TRANSACTION_MAX_SOURCE_BYTES", "must lie between 1KiB and 64MiB")
	}
	if s.TransactionMaxOpen < 1 || s.TransactionMaxOpen > 65536 {
		found.add("transaction-max-open", "NERVIX_TRANSACTION_MAX_OPEN", "must lie between 1 and 65536")
	}
	if s.TransactionMaxOpenPerOwner < 1 || s.TransactionMaxOpenPerOwner > 65536 {
		found.add("transaction-max-open-per-owner", "NERVIX_TRANSACTION_MAX_OPEN_PER_OWNER", "must lie between 1 and 65536")
	}
	if s.TransactionTombstoneRetention < 1*time.Minute {
		found.add("transaction-tombstone-retention", "NERVIX_TRANSACTION_TOMBSTONE_RETENTION", "must be at least 1m")
	}
	if s.CommandRetryValidity < 1*time.Minute || s.CommandRetryValidity > 24*time.Hour {
		found.add("command-retry-validity", "NERVIX_COMMAND_RETRY_VALIDITY", "must lie between 1m and 24h")
	}
	if s.CommandHistoryCapacity < 16 || s.CommandHistoryCapacity > 16777216 {
		found.add("command-history-capacity", "NERVIX_COMMAND_HISTORY_CAPACITY", "must lie between 16 and 16777216")
	}
	if s.ShutdownTimeout < 1*time.Second {
		found.add("shutdown-timeout", "NERVIX_SHUTDOWN_TIMEOUT", "must be at least 1s")
	}
	if s.DrainTimeout < 100*time.Millisecond {
		found.add("drain-timeout", "NERVIX_DRAIN_TIMEOUT", "must be at least 100ms")
	}
	if s.EntityGateTimeout < 100*time.Millisecond {
		found.add("entity-gate-timeout", "NERVIX_ENTITY_GATE_TIMEOUT", "must be at least 100ms")
	}
	if s.AlterationDrainTimeout < 100*time.Millisecond {
		found.add("alteration-drain-timeout", "NERVIX_ALTERATION_DRAIN_TIMEOUT", "must be at least 100ms")
	}
	if !slices.Contains([]string{"debug", "info", "warn", "error"}, s.LogLevel) {
		found.add("log-level", "NERVIX_LOG_LEVEL", "must be one of debug, info, warn, error")
	}
	if !slices.Contains([]string{"text", "json"}, s.LogFormat) {
		found.add("log-format", "NERVIX_LOG_FORMAT", "must be one of text, json")
	}
	if s.DrainTimeout >= s.ShutdownTimeout {
		found.add("drain-timeout", "NERVIX_DRAIN_TIMEOUT", "must be shorter than --shutdown-timeout")
	}
	if s.CommandRetryValidity > s.TransactionTombstoneRetention {
		found.add("command-retry-validity", "NERVIX_COMMAND_RETRY_VALIDITY", "must not be longer than --transaction-tombstone-retention")
	}
	if s.TransactionMaxOpenPerOwner > s.TransactionMaxOpen {
		found.add("transaction-max-open-per-owner", "NERVIX_TRANSACTION_MAX_OPEN_PER_OWNER", "must not be above --transaction-max-open")
	}
	if givenTexts(s.SuperuserPassword, s.SuperuserPasswordFile) > 1 {
		found.add("superuser-password", "NERVIX_SUPERUSER_PASSWORD", "must not be given together with --superuser-password-file")
	}
	if s.MemoryHighWatermark != 0 && s.MemoryLowWatermark != 0 && s.MemoryLowWatermark >= s.MemoryHighWatermark {
		found.add("memory-low-watermark", "NERVIX_MEMORY_LOW_WATERMARK", "must be below --memory-high-watermark")
	}
	if s.MemoryLimit != 0 && s.MemoryHighWatermark > s.MemoryLimit {
		found.add("memory-high-watermark", "NERVIX_MEMORY_HIGH_WATERMARK", "must not be above --memory-limit")
	}
	return found.join()
}

// ValidateWithoutStoredPassword checks a rule that Validate leaves out: its setting must be a
// loopback address while the superuser has no password.
func (s *Server) ValidateWithoutStoredPassword() error {
	var found faults
	if s.SuperuserPasswordFile == "" && s.SuperuserPassword == "" && !isLoopback(s.GRPCListen) {
		found.add("grpc-listen", "NERVIX_GRPC_LISTEN", "must be a loopback address while the superuser has no password")
	}
	return found.join()
}

// ValidatePlaintext checks a rule that Validate leaves out: its setting must be a loopback
// address without TLS; set --grpc-tls-cert-file and --grpc-tls-key-file, or
// --grpc-allow-plaintext.
func (s *Server) ValidatePlaintext() error {
	var found faults
	if s.GRPCTLSCertFile == "" && !isLoopback(s.GRPCListen) {
		found.add("grpc-listen", "NERVIX_GRPC_LISTEN", "must be a loopback address without TLS; set --grpc-tls-cert-file and --grpc-tls-key-file, or --grpc-allow-plaintext")
	}
	return found.join()
}

// ValidateConsoleWithoutStoredPassword checks a rule that Validate leaves out: its setting must
// be a loopback address while the superuser has no password.
func (s *Server) ValidateConsoleWithoutStoredPassword() error {
	var found faults
	if s.SuperuserPasswordFile == "" && s.SuperuserPassword == "" && !isLoopback(s.ConsoleListen) {
		found.add("console-listen", "NERVIX_CONSOLE_LISTEN", "must be a loopback address while the superuser has no password")
	}
	return found.join()
}

// ValidateConsolePlaintext checks a rule that Validate leaves out: its setting must be a loopback
// address without TLS; set --grpc-tls-cert-file and --grpc-tls-key-file, or
// --grpc-allow-plaintext.
func (s *Server) ValidateConsolePlaintext() error {
	var found faults
	if s.GRPCTLSCertFile == "" && !isLoopback(s.ConsoleListen) {
		found.add("console-listen", "NERVIX_CONSOLE_LISTEN", "must be a loopback address without TLS; set --grpc-tls-cert-file and --grpc-tls-key-file, or --grpc-allow-plaintext")
	}
	return found.join()
}

// ServerSettings describes the settings in the order of the reference page. The result is the
// caller's own.
func ServerSettings() []Description {
	return []Description{
		{
			Default:     "nervix-data",
			Environment: "NERVIX_DB_PATH",
			Flag:        "db-path",
			Group:       "Node",
			Type:        "path",
		},
		{
			Default:     "node-1",
			Environment: "NERVIX_NODE_ID",
			Flag:        "node-id",
			Group:       "Node",
			Type:        "string",
		},
		{
			Default:     "nervix",
			Environment: "NERVIX_CLUSTER_ID",
			Flag:        "cluster-id",
			Group:       "Node",
			Type:        "string",
		},
		{
			Default:     "127.0.0.1:47391",
			Environment: "NERVIX_GRPC_LISTEN",
			Flag:        "grpc-listen",
			Group:       "Listeners",
			Type:        "address",
		},
		{
			Environment: "NERVIX_GRPC_TLS_CERT_FILE",
			Flag:        "grpc-tls-cert-file",
			Group:       "Listeners",
			Type:        "path",
		},
		{
			Environment: "NERVIX_GRPC_TLS_KEY_FILE",
			Flag:        "grpc-tls-key-file",
			Group:       "Listeners",
			Type:        "path",
		},
		{
			Environment: "NERVIX_GRPC_TLS_CLIENT_CA_FILE",
			Flag:        "grpc-tls-client-ca-file",
			Group:       "Listeners",
			Type:        "path",
		},
		{
			Default:     "false",
			Environment: "NERVIX_GRPC_ALLOW_PLAINTEXT",
			Flag:        "grpc-allow-plaintext",
			Group:       "Listeners",
			Type:        "bool",
		},
		{
			Default:     "127.0.0.1:47420",
			Environment: "NERVIX_CONSOLE_LISTEN",
			Flag:        "console-listen",
			Group:       "Listeners",
			Type:        "address",
		},
		{
			Environment: "NERVIX_CONSOLE_ORIGIN",
			Flag:        "console-origin",
			Group:       "Listeners",
			Type:        "list",
		},
		{
			Default:     "127.0.0.1:8080",
			Environment: "NERVIX_HTTP_LISTEN",
			Flag:        "http-listen",
			Group:       "Listeners",
			Type:        "address",
		},
		{
			Default:     "127.0.0.1:8443",
			Environment: "NERVIX_HTTPS_LISTEN",
			Flag:        "https-listen",
			Group:       "Listeners",
			Type:        "address",
		},
		{
			Default:     "127.0.0.1:47392",
			Environment: "NERVIX_OBSERVABILITY_LISTEN",
			Flag:        "observability-listen",
			Group:       "Listeners",
			Type:        "address",
		},
		{
			Environment: "NERVIX_INTERCONNECT_LISTEN",
			Flag:        "interconnect-listen",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Environment: "NERVIX_INTERCONNECT_ENDPOINT",
			Flag:        "interconnect-endpoint",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Environment: "NERVIX_INTERCONNECT_CERTIFICATE",
			Flag:        "interconnect-certificate",
			Group:       "Cluster",
			Type:        "path",
		},
		{
			Environment: "NERVIX_INTERCONNECT_KEY",
			Flag:        "interconnect-key",
			Group:       "Cluster",
			Type:        "path",
		},
		{
			Environment: "NERVIX_INTERCONNECT_CA",
			Flag:        "interconnect-ca",
			Group:       "Cluster",
			Type:        "path",
		},
		{
			Environment: "NERVIX_SEEDS",
			Flag:        "seeds",
			Group:       "Cluster",
			Type:        "addresses",
		},
		{
			Default:     "false",
			Environment: "NERVIX_FOUND_CLUSTER",
			Flag:        "found-cluster",
			Group:       "Cluster",
			Type:        "bool",
		},
		{
			Environment: "NERVIX_FOUND_ALONE_UNTIL",
			Flag:        "found-alone-until",
			Group:       "Cluster",
			Type:        "string",
		},
		{
			Default:     "0s",
			Environment: "NERVIX_NODE_UNAVAILABILITY_INTERVAL",
			Flag:        "node-unavailability-interval",
			Group:       "Cluster",
			Type:        "duration",
		},
		{
			Default:     "1",
			Environment: "NERVIX_REPLICA_COUNT",
			Flag:        "replica-count",
			Group:       "Cluster",
			Type:        "int",
		},
		{
			Environment: "NERVIX_GRPC_ENDPOINT",
			Flag:        "grpc-endpoint",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Environment: "NERVIX_CONSOLE_ENDPOINT",
			Flag:        "console-endpoint",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Environment: "NERVIX_HTTP_ENDPOINT",
			Flag:        "http-endpoint",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Environment: "NERVIX_HTTPS_ENDPOINT",
			Flag:        "https-endpoint",
			Group:       "Cluster",
			Type:        "address",
		},
		{
			Default:     "admin",
			Environment: "NERVIX_SUPERUSER_NAME",
			Flag:        "superuser-name",
			Group:       "Access",
			Type:        "string",
		},
		{
			Environment: "NERVIX_SUPERUSER_PASSWORD",
			Flag:        "superuser-password",
			Group:       "Access",
			Secret:      true,
			Type:        "string",
		},
		{
			Environment: "NERVIX_SUPERUSER_PASSWORD_FILE",
			Flag:        "superuser-password-file",
			Group:       "Access",
			Type:        "path",
		},
		{
			Default:     "false",
			Environment: "NERVIX_NEW_USERS_ARE_ADMINS",
			Flag:        "new-users-are-admins",
			Group:       "Access",
			Type:        "bool",
		},
		{
			Environment: "NERVIX_SECRETS_DIR",
			Flag:        "secrets-dir",
			Group:       "Access",
			Type:        "path",
		},
		{
			Environment: "NERVIX_SINK_FOLDERS",
			Flag:        "sink-folders",
			Group:       "Access",
			Type:        "list",
		},
		{
			Environment: "NERVIX_SOURCE_FOLDERS",
			Flag:        "source-folders",
			Group:       "Access",
			Type:        "list",
		},
		{
			Environment: "NERVIX_DOMAIN_SOURCE_DIR",
			Flag:        "domain-source-dir",
			Group:       "Access",
			Type:        "path",
		},
		{
			Environment: "NERVIX_HOST_IDENTITY_DOMAINS",
			Flag:        "host-identity-domains",
			Group:       "Access",
			Type:        "list",
		},
		{
			Environment: "NERVIX_HOST_IDENTITY_ENDPOINTS",
			Flag:        "host-identity-endpoints",
			Group:       "Access",
			Type:        "list",
		},
		{
			Environment: "NERVIX_AUDIT_LOG",
			Flag:        "audit-log",
			Group:       "Access",
			Type:        "path",
		},
		{
			Default:     "1024",
			Environment: "NERVIX_SESSION_LIMIT",
			Flag:        "session-limit",
			Group:       "Sessions",
			Type:        "int",
		},
		{
			Default:     "1024",
			Environment: "NERVIX_SESSION_LOGIN_LIMIT",
			Flag:        "session-login-limit",
			Group:       "Sessions",
			Type:        "int",
		},
		{
			Default:     "64",
			Environment: "NERVIX_SESSION_REQUEST_QUEUE",
			Flag:        "session-request-queue",
			Group:       "Sessions",
			Type:        "int",
		},
		{
			Default:     "1024",
			Environment: "NERVIX_SESSION_NOTICE_QUEUE",
			Flag:        "session-notice-queue",
			Group:       "Sessions",
			Type:        "int",
		},
		{
			Default:     "16",
			Environment: "NERVIX_SESSION_ROW_WINDOW",
			Flag:        "session-row-window",
			Group:       "Sessions",
			Type:        "int",
		},
		{
			Default:     "8MiB",
			Environment: "NERVIX_SESSION_FRAME_LIMIT",
			Flag:        "session-frame-limit",
			Group:       "Sessions",
			Type:        "bytes",
		},
		{
			Default:     "2m",
			Environment: "NERVIX_SESSION_IDLE_TIMEOUT",
			Flag:        "session-idle-timeout",
			Group:       "Sessions",
			Type:        "duration",
		},
		{
			Default:     "8MiB",
			Environment: "NERVIX_HTTP_MAX_BODY_SIZE",
			Flag:        "http-max-body-size",
			Group:       "HTTP intake",
			Type:        "bytes",
		},
		{
			Default:     "4GiB",
			Environment: "NERVIX_HTTP_MAX_STREAM_SIZE",
			Flag:        "http-max-stream-size",
			Group:       "HTTP intake",
			Type:        "bytes",
		},
		{
			Default:     "4096",
			Environment: "NERVIX_HTTP_MAX_CONNECTIONS",
			Flag:        "http-max-connections",
			Group:       "HTTP intake",
			Type:        "int",
		},
		{
			Default:     "30s",
			Environment: "NERVIX_HTTP_READ_TIMEOUT",
			Flag:        "http-read-timeout",
			Group:       "HTTP intake",
			Type:        "duration",
		},
		{
			Default:     "2m",
			Environment: "NERVIX_HTTP_IDLE_TIMEOUT",
			Flag:        "http-idle-timeout",
			Group:       "HTTP intake",
			Type:        "duration",
		},
		{
			Default:     "256",
			Environment: "NERVIX_PROPOSAL_QUEUE",
			Flag:        "proposal-queue",
			Group:       "Consensus and storage",
			Type:        "int",
		},
		{
			Default:     "4MiB",
			Environment: "NERVIX_PROPOSAL_SIZE_LIMIT",
			Flag:        "proposal-size-limit",
			Group:       "Consensus and storage",
			Type:        "bytes",
		},
		{
			Default:     "100ms",
			Environment: "NERVIX_RAFT_TICK",
			Flag:        "raft-tick",
			Group:       "Consensus and storage",
			Type:        "duration",
		},
		{
			Default:     "10000",
			Environment: "NERVIX_SNAPSHOT_LOG_ENTRIES",
			Flag:        "snapshot-log-entries",
			Group:       "Consensus and storage",
			Type:        "int",
		},
		{
			Default:     "false",
			Environment: "NERVIX_REBUILD_CONSENSUS_LOG",
			Flag:        "rebuild-consensus-log",
			Group:       "Consensus and storage",
			Type:        "bool",
		},
		{
			Default:     "false",
			Environment: "NERVIX_DESCRIBE_STORE",
			Flag:        "describe-store",
			Group:       "Consensus and storage",
			Type:        "bool",
		},
		{
			Environment: "NERVIX_RECOVER_CLUSTER",
			Flag:        "recover-cluster",
			Group:       "Consensus and storage",
			Type:        "string",
		},
		{
			Environment: "NERVIX_REJOIN_CLUSTER",
			Flag:        "rejoin-cluster",
			Group:       "Consensus and storage",
			Type:        "string",
		},
		{
			Environment: "NERVIX_REJOIN_ANYWAY",
			Flag:        "rejoin-anyway",
			Group:       "Consensus and storage",
			Type:        "string",
		},
		{
			Default:     "0B",
			Environment: "NERVIX_STORE_MIN_FREE",
			Flag:        "store-min-free",
			Group:       "Consensus and storage",
			Type:        "bytes",
		},
		{
			Default:     "64MiB",
			Environment: "NERVIX_STORE_CACHE_SIZE",
			Flag:        "store-cache-size",
			Group:       "Consensus and storage",
			Type:        "bytes",
		},
		{
			Default:     "1s",
			Environment: "NERVIX_STATE_SNAPSHOT_INTERVAL",
			Flag:        "state-snapshot-interval",
			Group:       "Consensus and storage",
			Type:        "duration",
		},
		{
			Default:     "10000",
			Environment: "NERVIX_RESOURCE_MAX_FILES",
			Flag:        "resource-max-files",
			Group:       "Resources",
			Type:        "int",
		},
		{
			Default:     "1GiB",
			Environment: "NERVIX_RESOURCE_MAX_SIZE",
			Flag:        "resource-max-size",
			Group:       "Resources",
			Type:        "bytes",
		},
		{
			Default:     "4",
			Environment: "NERVIX_RESOURCE_MAX_UPLOADS",
			Flag:        "resource-max-uploads",
			Group:       "Resources",
			Type:        "int",
		},
		{
			Environment: "NERVIX_CLIENT_FILES",
			Flag:        "client-files",
			Group:       "Resources",
			Type:        "list",
		},
		{
			Default:     "0B",
			Environment: "NERVIX_MEMORY_LIMIT",
			Flag:        "memory-limit",
			Group:       "Memory",
			Type:        "bytes",
		},
		{
			Default:     "0B",
			Environment: "NERVIX_MEMORY_HIGH_WATERMARK",
			Flag:        "memory-high-watermark",
			Group:       "Memory",
			Type:        "bytes",
		},
		{
			Default:     "0B",
			Environment: "NERVIX_MEMORY_LOW_WATERMARK",
			Flag:        "memory-low-watermark",
			Group:       "Memory",
			Type:        "bytes",
		},
		{
			Default:     "0B",
			Environment: "NERVIX_GUEST_MEMORY",
			Flag:        "guest-memory",
			Group:       "Memory",
			Type:        "bytes",
		},
		{
			Default:     "30s",
			Environment: "NERVIX_BRANCH_SCAN_INTERVAL",
			Flag:        "branch-scan-interval",
			Group:       "Branches",
			Type:        "duration",
		},
		{
			Default:     "false",
			Environment: "NERVIX_DERIVE_QUIESCE",
			Flag:        "derive-quiesce",
			Group:       "Language",
			Type:        "bool",
		},
		{
			Default:     "30m",
			Environment: "NERVIX_TRANSACTION_IDLE_TIMEOUT",
			Flag:        "transaction-idle-timeout",
			Group:       "Transactions",
			Type:        "duration",
		},
		{
			Default:     "1024",
			Environment: "NERVIX_TRANSACTION_MAX_STATEMENTS",
			Flag:        "transaction-max-statements",
			Group:       "Transactions",
			Type:        "int",
		},
		{
			Default:     "1MiB",
			Environment: "NERVIX_TRANSACTION_MAX_SOURCE_BYTES",
			Flag:        "transaction-max-source-bytes",
			Group:       "Transactions",
			Type:        "bytes",
		},
		{
			Default:     "128",
			Environment: "NERVIX_TRANSACTION_MAX_OPEN",
			Flag:        "transaction-max-open",
			Group:       "Transactions",
			Type:        "int",
		},
		{
			Default:     "16",
			Environment: "NERVIX_TRANSACTION_MAX_OPEN_PER_OWNER",
			Flag:        "transaction-max-open-per-owner",
			Group:       "Transactions",
			Type:        "int",
		},
		{
			Default:     "24h",
			Environment: "NERVIX_TRANSACTION_TOMBSTONE_RETENTION",
			Flag:        "transaction-tombstone-retention",
			Group:       "Transactions",
			Type:        "duration",
		},
		{
			Default:     "15m",
			Environment: "NERVIX_COMMAND_RETRY_VALIDITY",
			Flag:        "command-retry-validity",
			Group:       "Commands",
			Type:        "duration",
		},
		{
			Default:     "65536",
			Environment: "NERVIX_COMMAND_HISTORY_CAPACITY",
			Flag:        "command-history-capacity",
			Group:       "Commands",
			Type:        "int",
		},
		{
			Default:     "50s",
			Environment: "NERVIX_SHUTDOWN_TIMEOUT",
			Flag:        "shutdown-timeout",
			Group:       "Deadlines",
			Type:        "duration",
		},
		{
			Default:     "30s",
			Environment: "NERVIX_DRAIN_TIMEOUT",
			Flag:        "drain-timeout",
			Group:       "Deadlines",
			Type:        "duration",
		},
		{
			Default:     "60s",
			Environment: "NERVIX_ENTITY_GATE_TIMEOUT",
			Flag:        "entity-gate-timeout",
			Group:       "Deadlines",
			Type:        "duration",
		},
		{
			Default:     "60s",
			Environment: "NERVIX_ALTERATION_DRAIN_TIMEOUT",
			Flag:        "alteration-drain-timeout",
			Group:       "Deadlines",
			Type:        "duration",
		},
		{
			Default:     "info",
			Environment: "NERVIX_LOG_LEVEL",
			Flag:        "log-level",
			Group:       "Logging",
			Type:        "choice",
		},
		{
			Default:     "text",
			Environment: "NERVIX_LOG_FORMAT",
			Flag:        "log-format",
			Group:       "Logging",
			Type:        "choice",
		},
	}
}
