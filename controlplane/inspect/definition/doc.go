// Package definition writes what is committed of a domain: the list of SHOW MODELS and the script of SHOW CREATE
// DOMAIN. It reads the replicated state only, and checks no right.
package definition
