// Package runner takes one world through a run: it adds the clients and the faults to what a test has built, runs the
// phases, repeats the run where a verdict needs that, and judges it. Package scenarios is its face for users.
//
// Begin with run.go, which has the phases in their order. The file parts.go lists the parts to which they leave their jobs, and
// repeat.go has the table of the causes for which a run is made again.
package runner
