package server

import (
	"cmp"
	"net"
	"path/filepath"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/fileset"
	"nervix/controlplane/resource"
	"nervix/controlplane/resource/contentcheck"
	"nervix/controlplane/session"
	"nervix/generated/failure"
	"nervix/generated/protocol"
	"nervix/generated/setting"
	"nervix/runtime/budget"
	"nervix/runtime/connector/intake"
	"nervix/runtime/execution"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/content"
)

// configuration is what the settings decide about every part. The live parts of the node are added
// when it is assembled.
type configuration struct {
	listen      addresses
	advertise   addresses // empty ones are derived
	identity    interconnect.Files
	transport   transport
	origins     []string // of the pages that may open sessions
	observers   int      // connections of the observability listener
	store       store
	consensus   consensus.Config
	member      cluster.Config
	intake      intake.Options
	memory      budget.Config
	guestMemory int64
	host        execution.Config
	commands    command.Config
	sessions    session.Config
	folders     contentcheck.Folders
	audit       string // the file of the audit log; empty for none
	// cluster is the name of the cluster; shutdown and drain are the deadlines of a stop.
	cluster         string
	shutdown, drain time.Duration
	// unavailability is 0 where it follows the cluster.
	unavailability time.Duration
}

// addresses are those of the listeners; an empty one turns its listener off.
type addresses struct{ sessions, console, intake, secure, observability, interconnect string }

// store tells where everything durable is.
type store struct {
	fs                                       vfs.FS
	root, state, consensus, resources, nodes string
	cache                                    int64 // bytes of the block cache that the databases share
	limits                                   fileset.Limits
	uploads                                  resource.Uploads
	minFree                                  uint64
	rebuildLog                               bool
}

func configure(s *setting.Server) configuration {
	return configuration{
		listen: addresses{
			sessions: s.GRPCListen, console: s.ConsoleListen, intake: s.HTTPListen, secure: s.HTTPSListen,
			observability: s.ObservabilityListen, interconnect: s.InterconnectListen,
		},
		advertise: addresses{sessions: s.GRPCEndpoint, console: s.ConsoleEndpoint, intake: s.HTTPEndpoint, secure: s.HTTPSEndpoint, interconnect: s.InterconnectEndpoint},
		identity:  interconnect.Files{CA: s.InterconnectCa, Certificate: s.InterconnectCertificate, Key: s.InterconnectKey},
		member:    cluster.Config{Seeds: setting.Addresses(s.Seeds), Found: s.FoundCluster && s.RejoinCluster == "", Wary: pastFoundingAlone(s)},
		transport: transport{
			files:          session.TLSFiles{Certificate: s.GRPCTLSCertFile, Key: s.GRPCTLSKeyFile, ClientCA: s.GRPCTLSClientCaFile},
			allowPlaintext: s.GRPCAllowPlaintext,
		},
		origins:   s.ConsoleOrigin,
		observers: observerConnections,
		store: store{
			fs: vfs.Default, root: s.DBPath, state: filepath.Join(s.DBPath, "state"), consensus: filepath.Join(s.DBPath, "consensus"),
			resources: filepath.Join(s.DBPath, "resources"), nodes: filepath.Join(s.DBPath, "nodes"), cache: int64(s.StoreCacheSize),
			limits:  fileset.Limits{Files: uint64(s.ResourceMaxFiles), Bytes: uint64(s.ResourceMaxSize)},
			uploads: resource.Uploads{Places: s.ResourceMaxUploads, Idle: s.SessionIdleTimeout},
			minFree: uint64(s.StoreMinFree), rebuildLog: s.RebuildConsensusLog,
		},
		consensus: consensus.Config{
			Self:      consensus.Member{ID: consensus.MemberIDOf(s.NodeID), Node: s.NodeID},
			Dir:       filepath.Join(s.DBPath, "consensus"),
			Bootstrap: true,
			Limits: consensus.Limits{
				Proposals: s.ProposalQueue, ProposalBytes: int(s.ProposalSizeLimit),
				CompactEntries: s.SnapshotLogEntries, TailEntries: s.SnapshotLogEntries / 4,
			},
			Timing: consensus.Timing{Tick: s.RaftTick},
		},
		intake: intake.Options{
			MaximumRecord: int(s.HTTPMaxBodySize), MaximumLines: int64(s.HTTPMaxStreamSize), Connections: s.HTTPMaxConnections,
			HeaderTimeout: s.HTTPReadTimeout, BodyTimeout: s.HTTPReadTimeout, IdleTimeout: s.HTTPIdleTimeout, DrainTimeout: s.DrainTimeout,
		},
		memory:      budget.Config{Limit: int64(s.MemoryLimit), High: int64(s.MemoryHighWatermark), Low: int64(s.MemoryLowWatermark)},
		guestMemory: int64(s.GuestMemory),
		host: execution.Config{
			Node: s.NodeID, DrainTimeout: s.AlterationDrainTimeout, GateTimeout: s.EntityGateTimeout, BranchScan: s.BranchScanInterval,
			SaveInterval: s.StateSnapshotInterval, Secrets: content.Secrets(s.SecretsDir),
		},
		commands: command.Config{
			Settings: command.SettingsOf(s), DeriveQuiesce: s.DeriveQuiesce, PlainOnly: s.HTTPSListen == "", Superuser: s.SuperuserName,
			NewAdmins: s.NewUsersAreAdmins,
		},
		sessions: sessions(s),
		folders:  s.ClientFiles,
		audit:    s.AuditLog,
		cluster:  s.ClusterID,
		shutdown: s.ShutdownTimeout, drain: s.DrainTimeout,
		unavailability: s.NodeUnavailabilityInterval,
	}
}

func sessions(s *setting.Server) session.Config {
	c := session.DefaultConfig()
	c.Node = s.NodeID
	c.Sessions, c.Commands, c.Notices, c.Window = s.SessionLimit, s.SessionRequestQueue, s.SessionNoticeQueue, s.SessionRowWindow
	c.FrameBytes, c.Unauthenticated = int(s.SessionFrameLimit), s.SessionLoginLimit
	// A silent peer is probed before the timeout, and has the rest of it to answer.
	c.KeepaliveTimeout = s.SessionIdleTimeout / protocol.AnswerDivisor
	c.KeepaliveInterval = s.SessionIdleTimeout - c.KeepaliveTimeout
	return c
}

// invalid returns the failure of one setting of the server.
func invalid(flag, reason string) *failure.InvalidSetting {
	all := setting.ServerSettings()
	at := slices.IndexFunc(all, func(d setting.Description) bool { return d.Flag == flag })
	return &failure.InvalidSetting{Flag: "--" + flag, Environment: all[at].Environment, Reason: reason}
}

// checkMembership refuses settings with which the node could not take part in a cluster, or would not.
func checkMembership(s *setting.Server) error {
	if s.NodeUnavailabilityInterval != 0 && s.NodeUnavailabilityInterval < cluster.MinUnavailability {
		return invalid("node-unavailability-interval", "must be at least "+cluster.MinUnavailability.String())
	}
	if _, err := time.Parse(time.RFC3339, s.FoundAloneUntil); err != nil && s.FoundAloneUntil != "" {
		return invalid("found-alone-until", "must be a time such as 2030-01-31T12:00:00Z")
	}
	alone := s.InterconnectListen == ""
	if alone && (s.Seeds != "" || s.FoundCluster || s.InterconnectEndpoint != "") {
		return invalid("interconnect-listen", "is needed for --seeds, --found-cluster and --interconnect-endpoint")
	}
	if alone {
		return nil
	}
	for _, file := range [][2]string{{"interconnect-certificate", s.InterconnectCertificate}, {"interconnect-key", s.InterconnectKey}, {"interconnect-ca", s.InterconnectCa}} {
		if file[1] == "" {
			return invalid(file[0], "is needed with --interconnect-listen; nervix-cli cluster init makes the files")
		}
	}
	if namesEveryInterface(cmp.Or(s.InterconnectEndpoint, s.InterconnectListen)) {
		return invalid("interconnect-endpoint", "must name a host that the other nodes can dial")
	}
	if s.ProposalSizeLimit > rafttransport.MaxEntryBytes {
		return invalid("proposal-size-limit", "must be at most 7MiB with --interconnect-listen")
	}
	return nil
}

func namesEveryInterface(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	return host == "" || net.ParseIP(host).IsUnspecified()
}
