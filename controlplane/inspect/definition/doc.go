// Package definition has what the server and the terminal client share about the definition of a domain: the list of
// SHOW MODELS, and the folders that the script of SHOW CREATE DOMAIN names. It must not import the replicated state,
// because the client would then contain Raft.
package definition
