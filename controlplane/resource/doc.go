// Package resource keeps the content of resource versions on this node.
//
// It owns the directory `<db-path>/resources`: every content is an immutable directory of files,
// named by the digest of what is in it, so that equal uploads share one. An Upload takes the files of
// a manifest in order, checks their sizes and digests, and becomes visible by one rename after
// everything is synced: a crash leaves either the whole content or something that Sweep removes. It
// knows no domains, no versions and no statements: which content a version has is replicated state.
// Archive and Restore carry a content from one store to another in the same way.
// Package fileset has the rules of manifests.
//
// Main types: Store, Upload.
package resource
