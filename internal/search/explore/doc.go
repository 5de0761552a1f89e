// Package explore searches for failing runs of a scenario, shrinks them, and
// stores them as files that replay.
//
// A [Hunt] runs a scenario many times on all cores until a run fails. Its
// [Strategy] chooses the runs: one seed after another, mutations of runs that
// reached new states, every run near the fault-free one, and so on. Results
// are processed in the order in which the runs were chosen, so the outcome
// does not depend on the number of workers or their speed. A [Session] is a
// hunt that can be interrupted and resumed, and hunts of separate ranges of
// seeds have reports that can be merged.
//
// A [Shrink] reduces a failing run to the few faults and operations that it
// needs. A [Grouping] shrinks many failures and groups those that look like
// the same bug.
//
// A [Repro] is a run as a JSON file, described in docs/reference.md.
// [Repro.Replay] runs it again and reports whether it still fails in the same
// way. A [Corpus] is a directory of repro files.
package explore
