// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "1d8da061d12503fb502ee35db34ca5f1147afead30a3a08ae64f163bba483e0f"
