// Package access decides who may do what. Users read generated/manual/access.md.
//
// It owns rights, the right that a statement needs, tokens, and the effects of statements about users. Every
// decision is a function of one state.View, so a change holds from the next request on. It stores nothing and hashes
// no password. The usual right of a statement stands in spec/model/statement.yaml; needed.go has the exceptions.
//
// Main types: Credentials, Administration.
package access
