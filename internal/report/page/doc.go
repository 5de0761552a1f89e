// Package page writes a recorded run as an HTML page: which messages, faults and operations led to its violation.
//
// A page is one file that makes no requests: see [Document]. The modules in web draw a picture of the cluster, a
// sequence diagram and charts from the events of the trace, and web/viewer.js puts them together. At first the diagram
// shows only the events that matter for the violation. All others can be unfolded.
package page
