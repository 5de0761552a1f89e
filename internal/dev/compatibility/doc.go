// Package compatibility tests the promises of docs/reference/compatibility.md: what the latest release has documented keeps
// working, and what any release has stored keeps opening.
package compatibility
