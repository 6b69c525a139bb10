package archive

import (
	"encoding/hex"
	"strconv"
	"time"
)

// Format is the layout that this package writes, and Release the latest one whose state and definitions it may hold.
const (
	Format  = 1
	Release = 5
)

// The cuts of a domain.
const (
	Quiesced      = "quiesced"
	Stopped       = "stopped"
	Live          = "live"
	Configuration = "configuration"
)

// The scopes of an archive.
const (
	OfCluster = "cluster"
	OfDomain  = "domain"
)

// Manifest is the first entry.
type Manifest struct {
	Format     uint64    `json:"format"`
	Release    uint64    `json:"release"`
	Cluster    string    `json:"cluster"`
	CapturedAt time.Time `json:"captured_at"`
	Scope      string    `json:"scope"`
	Domains    []Cut     `json:"domains"`
	Entries    []Entry   `json:"entries"`
}

// Cut tells when and how a domain was taken.
type Cut struct {
	Domain   string `json:"domain"`
	Revision uint64 `json:"revision"`
	Cut      string `json:"cut"`
}

// Entry is one file between the manifest and the digest.
type Entry struct {
	Path   string `json:"path"`
	Length int64  `json:"length"`
	BLAKE3 Hex    `json:"blake3"`
}

// Hex is bytes that JSON has as hexadecimal digits.
type Hex []byte

// MarshalText implements encoding.TextMarshaler.
func (h Hex) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, h), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (h *Hex) UnmarshalText(text []byte) (err error) {
	*h, err = hex.AppendDecode(nil, text)
	return err
}

// User is one entry of users.json.
type User struct {
	Name string `json:"name"`
	// Password is nil for a user without one.
	Password *Password `json:"password"`
	// Limited tells that Grants count. Otherwise the user is ADMIN of the cluster.
	Limited bool    `json:"limited"`
	Grants  []Grant `json:"grants,omitempty"`
	Tokens  []Token `json:"tokens,omitempty"`
}

// Password is an Argon2id hash.
type Password struct {
	Salt    Hex    `json:"salt"`
	Hash    Hex    `json:"hash"`
	Time    uint32 `json:"time"`
	Memory  uint32 `json:"memory_kib"`
	Threads uint8  `json:"threads"`
}

// Grant is a right in a domain, or without one in the cluster.
type Grant struct {
	Right  string `json:"right"`
	Domain string `json:"domain,omitempty"`
}

// Token is what is stored of a token. It expires at an instant in Unix milliseconds.
type Token struct {
	Name    string `json:"name"`
	SHA256  string `json:"sha256"`
	Expires int64  `json:"expires"`
}

// Domain is a domain.json, with the definitions beside it.
type Domain struct {
	Cut          Cut        `json:"-"`
	Models       string     `json:"-"`
	Running      bool       `json:"running"`
	StartVersion uint64     `json:"start_version"`
	Clock        *Clock     `json:"clock,omitempty"`
	Origin       *Origin    `json:"origin,omitempty"`
	Resources    []Resource `json:"resources,omitempty"`
	Resets       []Reset    `json:"resets,omitempty"`
	Rewinds      []Rewind   `json:"rewinds,omitempty"`
	Places       []Place    `json:"places,omitempty"`
	Groups       []Group    `json:"consumer_groups,omitempty"`
	// Unsent counts the rows that waited for a sink, a lookup or a consumer at the cut, and that the archive lacks.
	Unsent uint64 `json:"unsent,omitempty"`
	// Text is record.Domain.Text. Like the definitions, it holds CONFIG values.
	Text string `json:"text,omitempty"`
}

// Clock is that of a paced domain that ran; see record.DomainClock.
type Clock struct {
	Period  int64   `json:"period"`
	Skew    int64   `json:"skew"`
	Wall    int64   `json:"wall"`
	Logical int64   `json:"logical"`
	Rate    float64 `json:"rate"`
}

// Origin is where the last START AT has set the sources; see record.SourceOrigin.
type Origin struct {
	Version uint64 `json:"version"`
	At      *int64 `json:"at"`
}

// Resource has its versions from 1 on.
type Resource struct {
	Name     string    `json:"name"`
	Versions []Version `json:"versions"`
}

// Version names a content. It was created at an instant in Unix milliseconds.
type Version struct {
	Root    Hex    `json:"root"`
	Files   uint64 `json:"files"`
	Bytes   uint64 `json:"bytes"`
	Node    string `json:"node"`
	Created int64  `json:"created"`
}

// Reset is one that the state of a WASM processor may still lack; see record.Reset.
type Reset struct {
	Processor    string `json:"processor"`
	Number       uint64 `json:"number"`
	Branch       Hex    `json:"branch,omitempty"`
	StartVersion uint64 `json:"start_version"`
}

// Rewind is one that the offsets of an ingestor may still lack; see record.SourceRewind.
type Rewind struct {
	Ingestor     string `json:"ingestor"`
	Number       uint64 `json:"number"`
	At           *int64 `json:"at,omitempty"`
	StartVersion uint64 `json:"start_version"`
}

// Place is the saved state of one step.
type Place struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Meaning is the fingerprint that the state is stored under.
	Meaning []byte `json:"meaning"`
	// Rewound tells that later steps may have seen results which this one will number anew.
	Rewound bool `json:"rewound,omitempty"`
}

// Group tells where a consumer group stood at the cut. A stream of JetStream or Redis is a topic with the partition 0.
type Group struct {
	Group    string `json:"group"`
	Ingestor string `json:"ingestor"`
	Topic    string `json:"topic"`
	// TopicID tells the topic from another one of the same name. Release 3 wrote none.
	TopicID Hex `json:"topic_id,omitempty"`
	// Offsets has the first offset that was not done, by partition.
	Offsets map[int32]int64 `json:"offsets"`
	// Unknown are the partitions in which the ingestor could not tell it, ascending.
	Unknown []int32 `json:"unknown_partitions,omitempty"`
	// Behind is the last position of a stream that was done, as its server writes it.
	Behind string `json:"behind,omitempty"`
}

// The paths of entries.
const (
	manifestPath = "manifest.json"
	usersPath    = "users.json"
	digestPath   = "digest"
)

func domainPath(domain string) string { return "domains/" + domain + "/domain.json" }
func modelsPath(domain string) string { return "domains/" + domain + "/models.nspl" }
func contentPath(root []byte) string  { return "resources/" + hex.EncodeToString(root) }

func statePath(domain string, place int) string {
	return "domains/" + domain + "/state/" + strconv.Itoa(place)
}
