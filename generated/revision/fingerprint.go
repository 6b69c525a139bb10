// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "cbae97e048fbad47ff5d8fd0820f7569e5613ae9f670e174f63e3ff2fd337d08"
