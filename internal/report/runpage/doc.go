// Package runpage writes a recorded run as an HTML page: which messages, faults and operations led to its violation.
//
// It makes the data, and package page has the scripts that draw it. At first the diagram shows only the events that matter
// for the violation. All others can be unfolded.
package runpage
