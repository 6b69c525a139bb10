// Package release gives the source of an earlier commit, and builds programs from it.
//
// It owns a cache folder with a folder for each commit, so that a commit is unpacked once. It only reads
// the repository: it makes no worktree and no branch, and it never fetches. Main type: Tree.
package release
