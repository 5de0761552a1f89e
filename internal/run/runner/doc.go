// Package runner takes one world through a run: it adds the clients and the faults to what a test has built, runs the
// phases, repeats the run where a verdict needs that, and judges it. Package scenarios is its face for users.
package runner
