package main

const (
	bundled  = "internal/teach/bundled"
	compare  = "internal/teach/compare"
	explore  = "internal/search/explore"
	executor = "internal/search/executor"
	judge    = "internal/search/judge"
	replayer = "internal/search/replayer"
	runner   = "internal/run/runner"
	shrinker = "internal/search/shrinker"
	machines = "sim/machinetest"
)

// table has small, plausible bugs. They show whether the tests of .ci/run are thorough enough, and their
// sweeps over seeds long enough.
var table = []mutation{
	{
		"strikes-beyond-max-down", "internal/run/faults/strikes.go",
		`if r.MaxDown == 0 {`, `if r.MaxDown >= 0 {`,
		[]tests{{runner, "EveryLimit"}},
	},
	{
		"delays-beyond-max-delay", "internal/core/simnet/delivery.go",
		`now+n.longestDelay,`, `now+2*n.longestDelay,`,
		[]tests{{runner, "EveryLimit"}},
	},
	{
		"cut-keeps-its-length", "internal/run/faults/strikes.go",
		`latest.For = until - latest.At`, ``,
		[]tests{{runner, "StrikesGive"}},
	},
	{
		"reactions-stay", "internal/search/shrinker/shrink.go",
		`sh.replaceReactions()`, ``,
		[]tests{{explore, "DeepFlaws"}},
	},
	{
		"mapped-pages-in-order", "internal/core/simdisk/crash.go",
		"conditions.Reorder || w.mapped:", "conditions.Reorder:",
		[]tests{{"internal/core/simdisk", ""}, {"internal/realcode/linux", ""}},
	},
	{
		"ring-leaves-three-up", "internal/run/faults/partition.go",
		"f.Nodes[min(2, len(f.Nodes)):]", "f.Nodes[min(3, len(f.Nodes)):]",
		[]tests{{"internal/run/faults", "AtMostMaxDown"}},
	},
	{
		"delay-limit-stays", "internal/run/faults/inject.go",
		"\tin.world.EndDelays(0)\n", "",
		[]tests{{"internal/run/faults", "Heal"}, {bundled, "ClustersRecover"}},
	},
	{
		"session-link-too-late", "checkers/sessions.go",
		".before(link.version.invoked)", ".before(link.by.Returned)",
		[]tests{{"checkers", "SessionsMatch"}},
	},
	{
		"dead-end-of-other-state", "checkers/order.go",
		"s.used.includes(d.used) && ", "",
		[]tests{{"checkers", "DeadEnd"}},
	},
	{
		"schedule-ignores-locks", "checkers/isolation/schedule.go",
		"if o.locked || !s.versions", "if !s.versions",
		[]tests{{"checkers/isolation", "JudgeMatches"}},
	},
	{
		"schedule-ignores-client", "checkers/isolation/schedule.go",
		"if from.Outcome == history.OK {\n\t\t\tp.returned = from.Returned\n\t\t\tlast[from.Client] = int32(i)\n",
		"last[from.Client] = int32(i)\n\t\tif from.Outcome == history.OK {\n\t\t\tp.returned = from.Returned\n",
		[]tests{{"checkers/isolation", "JudgeMatches"}},
	},
	{
		"raft-reads-round-early", "protocols/raft/read.go",
		"r.round > answered ||", "r.round > answered+1 ||",
		[]tests{{bundled, "RaftHolds|CorrectProtocolsHold/^raft"}, {"protocols/raft", ""}},
	},
	{
		"shard-prepares-again", "protocols/transaction/shard.go",
		"m.ID.Number <= s.last[m.ID.Client]", "m.ID.Number < s.last[m.ID.Client]",
		[]tests{{bundled, "CorrectProtocolsHold/^transaction"}, {"protocols/transaction", ""}},
	},
	{
		"shard-clock-stays", "protocols/transaction/shard.go",
		"\ts.clock = max(s.clock, m.Snapshot)\n", "",
		[]tests{{"protocols/transaction", ""}, {bundled, "CorrectProtocolsHold/^transaction"}},
	},
	{
		"fixed-without-failure", "internal/search/replayer/replay.go",
		"checkers.Holds && !r.SameViolation }", "checkers.Holds }",
		[]tests{{explore, "Fixed"}},
	},
	{
		"versions-without-machines", "internal/search/replayer/replay.go",
		`OtherVersions: now.Modules != "" && (`, "OtherVersions: (",
		[]tests{{explore, "Fixed|Versions|Replay"}, {"cli", "TestReplay"}},
	},
	{
		"shrink-to-other-kind", shrinker + "/candidates.go",
		"got.SameKind(&sh.want)", "got.Checker == sh.want.Checker",
		[]tests{{shrinker, "ShrinkRemoves|ShrinkKeepsTheViolated"}},
	},
	{
		"shrink-makes-one-pass", shrinker + "/minimize.go",
		"sh.shrunk.Minimal = !sh.pass(choices) && sh.running()",
		"sh.pass(choices)\n\t\tsh.shrunk.Minimal = sh.running()",
		[]tests{{shrinker, "ShrinkRepeats"}},
	},
	{
		"cap-counts-after-heal", compare + "/cap.go",
		"op.Call >= healedAt-capDeadline", "op.Call >= healedAt",
		[]tests{{compare, "NoDesignIs"}},
	},
	{
		"late-answers-are-good", compare + "/experiment.go",
		"op.Return-op.Call <= e.Within", "op.Return-op.Call <= e.Patience",
		[]tests{{compare, "LessonsAreTrue"}},
	},
	{
		"lesson-keeps-promise", "internal/teach/course/paxos/paxos.go",
		"state{Promised: m.Proposal.Ballot,", "state{Promised: a.state.Promised,",
		[]tests{{"internal/teach/course/paxos", ""}},
	},
	{
		"corpus-failure-dropped", explore + "/hunt.go",
		"== 0 && len(saved.Failures) > 0 {", "== 0 && len(saved.Failures) > 1 {",
		[]tests{{"cli", "^TestLongScripts$/^verdicts$"}},
	},
	{
		"resume-stops-at-failure", "cli/hunt.go",
		"hunt.KeepGoing, repros = true, resume", "repros = resume",
		[]tests{{"cli", "^TestLongScripts$/^resume$"}},
	},
	{
		"unknown-hides-failure", "internal/gotest/testrun/package.go",
		"Unknown, Error, Violated}", "Violated, Unknown, Error}",
		[]tests{{"internal/dev/gotests", "^TestScripts$/^searchverdicts$"}},
	},
	{
		"new-event-overtakes", "internal/core/engine/queue.go",
		"e.at < heap[least].at", "e.at <= heap[least].at",
		[]tests{{"internal/core/engine", "ReplaceAndDiscard"}},
	},
	{
		"timer-outlives-crash", "internal/core/engine/timer.go",
		"t.armed && t.incarnation == t.actor.incarnation", "t.armed",
		[]tests{{"sim", "CrashLosesMemoryAndTimers"}},
	},
	{
		"kill-keeps-restart", "internal/core/engine/kill.go",
		"\t\ta.incarnation++\n", "",
		[]tests{{"sim", ""}},
	},
	{
		"fsync-error-repeats", "internal/realcode/linux/sync.go",
		"\tf.failures = failures\n", "",
		[]tests{{"internal/realcode/linux", ""}},
	},
	{
		"invariant-is-excused", "internal/realcode/assertion/assertion.go",
		"len(words) == 0 || a.Kind != Unreachable", "len(words) == 0",
		[]tests{{"internal/realcode/assertion", ""}},
	},
	{
		"machine-sees-old-test", "internal/realcode/machine/snapshot.go",
		"\t\t\tp.moved = p.pointers\n", "",
		[]tests{{machines, "Copies|Variables"}},
	},
	{
		"program-keeps-variables", "internal/realcode/child/variables.go",
		`{".noptrdata", ".data",`, `{".data",`,
		[]tests{{machines, "EachStartOfABinary|ReusedProcesses"}},
	},
	{
		"unknown-seed-passes", "simtest/seed.go",
		`p.failWith(t, fmt.Sprintf("seed %d: unknown:`, `p.note(t, fmt.Sprintf("seed %d: unknown:`,
		[]tests{{"simtest", "Scripts/coverage"}},
	},
	{
		"late-hunt-passes", "simtest/verdict.go",
		"lacksRuns && r.Verdict() == checkers.Holds", "lacksRuns && r.Verdict() != checkers.Holds",
		[]tests{{"simtest", "Scripts/environment"}},
	},
	{
		"packed-failure-is-skipped", "simtest/saved.go",
		`strings.TrimSuffix(e.Name(), ".gz")`, "e.Name()",
		[]tests{{"simtest", "Scripts/failure"}},
	},
	{
		"known-hides-new-violation", judge + "/judge.go",
		"if !matches {\n\t\t\treturn false\n\t\t}\n\t}\n\treturn true",
		"if matches {\n\t\t\treturn true\n\t\t}\n\t}\n\treturn false",
		[]tests{{judge, ""}},
	},
	{
		"refusals-of-last-run", judge + "/tally.go",
		"b.Failed += other.Failed", "b.Failed = other.Failed",
		[]tests{{explore, "EveryOperationFails"}},
	},
	{
		"outcome-loses-its-reason", executor + "/outcome.go",
		" Reason: run.WhyUnknown(),", "",
		[]tests{{executor, "UnknownOutcome"}},
	},
	{
		"used-process-confirms", executor + "/executor.go",
		"!tried.Inventory().ReusedProcess", "!(false && tried.Inventory().ReusedProcess)",
		[]tests{{machines, "IsNotConfirmed"}},
	},
	{
		"shrink-to-known-failure", shrinker + "/candidates.go",
		"judge.Known(sh.Ignore, r.Violations)", "judge.Known(nil, r.Violations)",
		[]tests{{shrinker, "ShrinkIgnores"}},
	},
	{
		"single-failure-unlisted", shrinker + "/group.go",
		"if u.Count > 0 {", "if u.Count > 1 {",
		[]tests{{shrinker, "OccurredOnce"}},
	},
	{
		"stale-corpus-holds", replayer + "/corpus.go",
		"\t\te.Reason = replay.Result.Reason\n", "",
		[]tests{{"cli", "^TestLongScripts$/^verdicts$"}},
	},
	{
		"unused-choice-is-a-fix", replayer + "/replay.go",
		"\t\tcase len(r.Plan) == 0:\n", "",
		[]tests{{replayer, ""}},
	},
	{
		"earlier-crash-excuses", "scenarios/web/excuse.go",
		"e.At < c.began || ", "",
		[]tests{{machines, "ServiceIsHeld|ServiceCounts|LossAfter"}},
	},
	{
		"one-host-lists-for-all", "scenarios/web/view.go",
		"(v.consumes || l.host == r.Host) && ", "",
		[]tests{{machines, "EachHostMustList"}},
	},
	{
		"control-has-races", "scenarios/web/positivecontrol.go",
		"u.replayed == turn", "turn >= 0",
		[]tests{{machines, "RaceWithoutFaults"}},
	},
	{
		"earlier-crash-is-evidence", "scenarios/web/excuse.go",
		"e.At < from || ", "",
		[]tests{{machines, "OnlyThingsFromBefore"}},
	},
	{
		"repeated-request-is-refused", "scenarios/web/reply.go",
		"r.changes == 1", "r.changes >= 1",
		[]tests{{machines, "RefusalOfARequest"}},
	},
	{
		"not-modified-has-body", "internal/realcode/requests/http1.go",
		" || status == 304", "",
		[]tests{{"internal/realcode/requests", ""}},
	},
	{
		"list-loses-without-loss", "internal/plugin/conduct/holding.go",
		"in.optional = c.free.Loss", "in.optional = true",
		[]tests{{runner, "EveryList"}},
	},
	{
		"message-overtakes-due-timer", "internal/plugin/conduct/backlog.go",
		", urgent.latest < max(in.earliest, b.arrived):", ":",
		[]tests{{runner, "EveryList"}},
	},
	{
		"list-ignores-max-down", "internal/plugin/conduct/stepcrash.go",
		"c.mayBeDown(down)", "c.mayBeDown(down[:1])",
		[]tests{{runner, "EveryList"}},
	},
	{
		"other-violation-holds", "internal/search/replayer/guess.go",
		`if s.Mistake != "" { // the file`, `if s.Mistake == "" { // the file`,
		[]tests{{replayer, "AnyViolation"}},
	},
	{
		"saved-faults-stay", "internal/search/replayer/setup.go",
		`if how.HasPlan {`, `if !how.HasPlan {`,
		[]tests{{replayer, "RuledOut"}},
	},
	{
		"guess-delays-a-message", "internal/plugin/conduct/guess.go",
		` || b.isOverdue(in)`, ``,
		[]tests{{runner, "NoGuessHas"}},
	},
	{
		"uninjected-fault-covered", "internal/search/replayer/search.go",
		`return lacksNames(e) && !s.survey`, `return false && !s.survey`,
		[]tests{{replayer, "NoRunInjects"}},
	},
	{
		"unrepeated-run-is-fixed", "internal/search/replayer/renew.go",
		`if result.Verdict != checkers.Violated {`, `if result.Verdict == checkers.Unknown {`,
		[]tests{{replayer, "FailsOnlyOnce"}},
	},
	{
		"list-violation-dropped", "internal/search/replayer/steps.go",
		`case replay.SameViolation, planned.held():`, `case replay.SameViolation:`,
		[]tests{{replayer, "ListWithAnother"}},
	},
	{
		"list-fails-without-bug", "internal/search/replayer/steps.go",
		`case listed.Verdict == checkers.Violated:`, `case listed.Verdict == checkers.Unknown:`,
		[]tests{{replayer, "WithoutTheInjectedBug"}},
	},
	{
		"list-pauses-clients", runner + "/steps.go",
		` && shape.MaxDelay == 0,`, `,`,
		[]tests{{runner, "ListPausesNoClient"}},
	},
	{
		"client-pause-too-long", "internal/run/faults/client.go",
		`time.Duration { return length }`, `time.Duration { return 0 }`,
		[]tests{{"internal/run/faults", "PauseOfAClient"}},
	},
	{
		"passing-list-kept", "internal/search/stepshrinker/shrink.go",
		`if err == nil && s.Fails(result) {`, `if err == nil {`,
		[]tests{{"internal/search/stepshrinker", "OnlyAsATrial"}},
	},
	{
		"list-has-other-symptom", "internal/search/shrinker/steps.go",
		`s.KeepSymptom = true`, `s.KeepSymptom = false`,
		[]tests{{"internal/search/stepshrinker", "KeepsTheSymptom"}},
	},
	{
		"secrets-are-saved", "internal/search/store/secrets.go",
		`redact.Text(v.Kind), redact.Text(v.Message)`, `redact.Text(v.Kind), v.Message`,
		[]tests{{"internal/search/store", "NoSecrets"}},
	},
	{
		"shrinking-equals-ids", "internal/search/shrinker/minimize.go",
		`return choice.Calm(sh.best.Seed).Mode()`, `return choice.Mode{Benign: true}`,
		[]tests{{"internal/search/stepshrinker", "NeverMakesIDsEqual"}},
	},
	{
		"list-has-more-effects", "internal/search/stepshrinker/effects.go",
		`if !present {`, `if !present && false {`,
		[]tests{{"internal/search/stepshrinker", "OnlyTheEffectsOfItsPlan"}},
	},
	{
		"skipped-steps-pass", "simtest/replay.go",
		`return replayer.Skipped(r) != "" || len(r.NotInjected()) > 0`, `return false`,
		[]tests{{"simtest", "Scripts/replay"}},
	},
	{
		"replay-makes-the-plan", "simtest/replay.go",
		`config := repro.Reported()`, `config := repro.Config()`,
		[]tests{{"simtest", "Scripts/replay"}},
	},
	{
		"drop-without-loss", "internal/plugin/conduct/conductor.go",
		` || in.local() || !c.allowed.Loss {`, ` || in.local() {`,
		[]tests{{"internal/search/whatif", "SetupForbids"}},
	},
	{
		"script-skips-a-step", "internal/plugin/conduct/script.go",
		`if !s.c.log.outline.MayRefuse {`, `if false {`,
		[]tests{{"simtest", "CannotBeTaken"}},
	},
	{
		"prelude-follows-the-seed", "internal/plugin/conduct/prelude.go",
		`l.base = choice.Calm(0)`, `l.base = choice.Calm(0); defer w.SetChoices(w.Choices())`,
		[]tests{{"simtest", "EndOfAScript"}},
	},
}
