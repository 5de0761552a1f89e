// Package testrun gives the verdicts of the command test, which go test can't: it knows only "ok" and "FAIL".
//
// The command opens a [Session] and starts go test. That runs each test binary through [RunPackage] in a further
// process, which searches for a failing schedule or replays the saved ones, and leaves a [Result] in the session.
package testrun
