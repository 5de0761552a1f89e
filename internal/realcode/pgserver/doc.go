// Package pgserver runs a private PostgreSQL server whose backends take turns with the test.
//
// A library that is preloaded into the server, in the directory shim, stops each backend when it would block. So only one runs at
// a time, and only while the test waits in [Backend.Run]. The package knows nothing of worlds: package postgres is the
// relay between them and a server. docs/decisions/real-code.md gives the reasons.
package pgserver
