// Package replayer makes a saved run again, and says whether it fails, passes, or can no longer be run. [Exact] makes only
// the runs of a file. [Renew] also fits them to today's Setup and code: it plays the list of steps with guesses, and
// varies the plan. [RenewWritten] does the same for a failure that was written as a test.
package replayer
