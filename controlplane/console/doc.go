// Package console serves the files of the web console, which tools/console builds into generated/console.
//
// The files hold no data and need no login: the page is a client of the session over WebSocket, like any other. All its paths are
// relative, so a proxy may put a prefix before them.
//
// Main type: Handler.
package console
