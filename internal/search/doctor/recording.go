package doctor

import (
	"context"
	"fmt"
	"hash/fnv"
	"regexp"

	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// A recording is a run of a seed with its trace.
type recording struct {
	hash    sim.Hash // of the whole trace and the verdict
	runHash sim.Hash // the run's own hash, the same without recording
	events  []sim.TraceEvent
	verdict string

	machines bool            // the world has some
	natives  map[string]bool // by the names of their machines
}

func record(ctx context.Context, s *runner.Scenario, config runner.Config) (*recording, error) {
	config.Record, config.Calls = true, true
	result, err := executor.Run(ctx, s, config)
	if err != nil {
		return nil, err
	}
	return newRecording(result), nil
}

func newRecording(result *runner.Result) *recording {
	r := &recording{runHash: result.Hash, events: result.World.Trace().Events, verdict: fmt.Sprint(result.Verdict)}
	r.natives = host.Of(result.World).Children().Natives
	r.machines = result.Inventory().Machines
	if r.machines {
		r.maskLogs()
	}
	for _, v := range result.Violations {
		r.verdict += fmt.Sprintf("\n%s: %s", v.Checker, v.Message)
	}
	r.hash = r.digest()
	return r
}

// heapAddress is an address of the heap of a program on a machine, as logs show it.
var heapAddress = regexp.MustCompile(`0xcc[0-9a-f]{8,}`)

// sourcePath is the path of a Go file with a line number. Its first group is a tab that JSON has escaped, if one comes
// before the path, and the second is the name of the file.
var sourcePath = regexp.MustCompile(`(\\t)?[^\s"'=(\[,\\]*/([\w.-]+\.go:\d)`)

// maskLogs removes addresses and the directories of source files from what programs on machines have logged. They differ
// between runs and computers, and no program behaves differently because of them.
func (r *recording) maskLogs() {
	for i := range r.events {
		if e := &r.events[i]; e.Kind == sim.NoteEvent {
			e.Detail = heapAddress.ReplaceAllString(e.Detail, "0xcc...")
			e.Detail = sourcePath.ReplaceAllString(e.Detail, "$1$2")
		}
	}
}

func (r *recording) digest() sim.Hash {
	h := fnv.New64a()
	fmt.Fprintln(h, r.runHash, r.verdict)
	for i := range r.events {
		e := &r.events[i]
		fmt.Fprintln(h, e.Cause, int64(e.At), e.Kind, uint64(e.Node), uint64(e.Peer), e.Name, e.Detail)
	}
	return sim.Hash(h.Sum64())
}

// Hash runs a scenario once and returns a hash of its whole trace and its
// verdict. Unlike [sim.World.Hash] it includes the contents of messages. Equal
// runs have equal hashes in every process.
func Hash(ctx context.Context, s *runner.Scenario, config runner.Config) (sim.Hash, error) {
	config.Record, config.Calls = true, true
	result, err := s.Run(ctx, config) // not executor.Run, whose timers need the real clock
	if err != nil {
		return 0, err
	}
	return newRecording(result).hash, nil
}
