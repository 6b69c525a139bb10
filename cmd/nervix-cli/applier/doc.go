// Package applier shows and commits a plan of controlplane/apply through a session. It prints nothing.
package applier
