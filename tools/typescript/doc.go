// Package typescript is the npm package nervix-client, and the test that runs it against servers. README.md is for its users.
//
// It reads nothing of the repository but generated/session, from which generate.mjs writes src/wire.ts. src/session.ts is
// one stream over the transport of node.ts or browser.ts. commands.ts repeats commands, and handle.ts reopens producers
// and consumers. pack.mjs writes the tarball. tools/clientsuite tests it against a cluster, and in Chromium.
//
// The tests need node, and the packages that `npm ci` installs in this directory. Without them they skip; with
// REQUIRE_TYPESCRIPT set they fail instead.
package typescript

//go:generate node generate.mjs
