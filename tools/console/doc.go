// Package console holds the sources of the web console, and the tests that drive it in Chromium against servers.
//
// build.mjs writes generated/console from src, and controlplane/console serves that. Below src each screen has a folder. live has
// the two sessions and what they read, shell the frame around the screens, and dock the prompt, the errors and the rows. The
// client is that of tools/typescript, compiled from its sources.
//
// The tests run with the flag -browser, which `make console` gives. They need node, chromium, and the packages that `npm ci`
// installs in this directory. Without them they skip; with REQUIRE_CONSOLE set they fail instead.
package console

// The frames of the library come first, because the console holds them.
//go:generate node ../typescript/generate.mjs
//go:generate node build.mjs
