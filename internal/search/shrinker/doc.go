// Package shrinker reduces a failing run to the few faults, operations and choices that it needs. A [Shrink] does so for
// one failure, and a [Grouping] for many, to tell which of them look like the same bug. docs/decisions/search.md
// gives the reasons for its methods.
package shrinker
