// Package selection chooses which steps of a run are printed, and counts those that it leaves out.
package selection
