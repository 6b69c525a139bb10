// Package typescript holds a session client in TypeScript, and the test that runs it against a server.
//
// The client shows that generated/session/session.fbs, the fingerprint beside it and generated/reference/clients.md
// are all that an author needs: it reads nothing else of the repository. src/session.ts is one stream, and
// src/client.ts reconnects and repeats.
//
// It needs node and flatc (Debian: flatbuffers-compiler). `npm ci` in this directory installs the rest, and
// `npm run build` compiles it. Without them the test skips; with REQUIRE_TYPESCRIPT set it fails instead.
package typescript
