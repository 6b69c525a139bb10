package location

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Location is an object, or the place below which objects lie.
type Location struct {
	// Bucket is empty in a folder. Account is that of Azure, if the text names one.
	Bucket, Account string
	// Host serves the blobs of that account. It is empty in Azure's public cloud.
	Host string
	// Key has no slash at either end. It is not percent-decoded, as in Iceberg and Hadoop.
	Key string
}

var (
	schemes = map[string][]string{"S3": {"s3", "s3a"}, "GCS": {"gs", "gcs"}, "AZURE_BLOB": {"abfss", "abfs", "wasbs", "wasb"}}
	// A bucket or an account may become part of a host name.
	name = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]*$`)
)

// MostLevel is the longest name that file systems take.
const MostLevel = 255

// Parse reads a location for a type of client. A fault is a predicate.
func Parse(system, text string) (l Location, fault string) {
	scheme, rest, isURL := strings.Cut(text, "://")
	switch known, remote := schemes[system]; {
	case !remote && (isURL || strings.HasPrefix(text, "/")):
		return l, "must be a path relative to that of the client"
	case !remote:
		l.Key = text
	case !isURL || !slices.Contains(known, scheme):
		return l, "must start with " + strings.Join(known, ":// or ") + ":// for ON " + system
	default:
		l.Bucket, l.Key, _ = strings.Cut(rest, "/")
		if container, host, found := strings.Cut(l.Bucket, "@"); found && system == "AZURE_BLOB" && name.MatchString(host) {
			l.Bucket = container
			l.Account, _, _ = strings.Cut(host, ".")
			if host = strings.ToLower(host); strings.Contains(host, ".") && !strings.HasSuffix(host, ".core.windows.net") {
				l.Host = strings.Replace(host, ".dfs.", ".blob.", 1)
			}
		}
		if !name.MatchString(l.Bucket) {
			return Location{}, "must name a bucket or container behind " + scheme + "://"
		}
	}
	if l.Key = strings.TrimRight(l.Key, "/"); l.Key == "" {
		return l, ""
	}
	if !utf8.ValidString(l.Key) || strings.ContainsFunc(l.Key, unicode.IsControl) {
		return Location{}, "must have no control characters"
	}
	for level := range strings.SplitSeq(l.Key, "/") {
		if level == "" || level == "." || level == ".." {
			return Location{}, "must have no level that is empty, . or .."
		}
		if !isURL && len(level) > MostLevel {
			return Location{}, "must have no level of more than 255 bytes"
		}
	}
	return l, ""
}

// Below returns the location of a relative path.
func (l Location) Below(path string) Location {
	l.Key = strings.TrimPrefix(l.Key+"/"+path, "/")
	return l
}
