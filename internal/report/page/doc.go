// Package page writes a recorded run as an HTML page: which messages, faults and operations led to its violation.
//
// A page is one file that makes no requests. Its script draws a sequence diagram from the events of the trace. At first it shows
// only the events that matter for the violation. All others can be unfolded.
package page
