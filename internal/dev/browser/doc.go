// Package browser tests the HTML pages that Seedbed writes, in a real browser. It is
// a module of its own, so that users of Seedbed do not get its dependencies.
package browser
