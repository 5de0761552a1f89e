// Package readers tests that tools of others can read what Seedbed writes. It is a module of its own, so that
// users of Seedbed don't inherit its dependencies.
package readers
