// Package store has the formats in which runs outlive their process: a [Repro] is one run, a [SavedHunt] the progress of a
// hunt, and a [Finding] a bug that a fleet has found. In docs/reference, repro-files.md, exports.md and fleet.md describe
// them. Every version that was released must keep opening.
package store
