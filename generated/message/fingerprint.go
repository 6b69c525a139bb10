// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// Fingerprint identifies the wire form of this package and of those it imports. Peers with
// another one are refused.
const Fingerprint = "7f4026175e4d28aca962baf0309d8d4e23fc33dda358e21ffb69bbd2c7a9282e"
