// Package schedules finds orders of goroutines with which the tests of a package fail.
//
// It runs a test binary that was built with package overlay, with one seed after another. When a
// test fails, it removes as many choices from the schedule as possible, and shows the few that
// are left: which goroutine waits at which line, and which case a select takes.
//
// A run of a test is defined as the first one of a new process. To save time, a process makes many runs if the test
// leaves no state behind. What such a process finds counts only if a new one finds it too.
package schedules
