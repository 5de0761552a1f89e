//go:build linux && (amd64 || arm64)

package host

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// sites select the passes of call sites at which a goroutine of a program may pause for long. The runtime counts the
// passes, and asks only about those that the salt selects. The length of the pause is then a choice, whose key is the
// site and the pass. The benign salt selects all passes, so a shrunk run has only the choices of its pauses.
type sites struct{ oneIn, salt uint64 }

// rareSites returns the fields of a [machine.Turn].
func (p *linuxProgram) rareSites() (oneIn, salt uint64) {
	if !p.preemptions.counted {
		return 0, 0
	}
	if p.sites == nil {
		source := p.host.Choices()
		p.sites = &sites{ // a large program has more sites, and must still make progress in some runs
			oneIn: 16 << choice.NewStream(source, "rare sites", "share").N(5),
			salt:  choice.NewStream(source, "rare sites", p.pauses.life).N(1 << 62),
		}
	}
	return p.sites.oneIn, p.sites.salt
}

// Rare implements [machine.System]. Lengths from a sixteenth of the longest on are spread evenly on a logarithmic
// scale.
func (p *linuxProgram) Rare(site, pass uint64) int64 {
	faults := p.preemptions.faults
	if len(faults) == 0 {
		return 0
	}
	const doublings, steps = 4, 16
	fault := faults[len(faults)-1]
	topic := choice.NewTopic("rare pause", fmt.Sprintf("%s, site %016x", p.pauses.life, site))
	answer := p.host.Choices().Choose(&topic, pass-1, 1+doublings*steps)
	if answer == 0 {
		return 0
	}
	length := fault.longest >> (doublings - (answer-1)/steps)
	length += length * time.Duration((answer-1)%steps+1) / steps
	now := p.LocalNow()
	if length = p.host.UntilDelaysEnd(now, min(length, fault.until-now), 0); length <= 0 {
		return 0
	}
	fault.hit()
	p.pauses.rare = choice.Key{Domain: topic.Domain, Subject: topic.Subject, Index: pass - 1}
	return int64(length)
}

// notePreemption adds a pause at a rare call site to the trace.
func (p *linuxProgram) notePreemption(length time.Duration, stack []runtime.Frame) {
	const depth = 3 // of a site
	library := callstack.Library(stack)
	stack = slices.DeleteFunc(stack, func(f runtime.Frame) bool { return !callstack.IsOwn(f, library) })
	var calls []string
	for _, f := range stack[:min(len(stack), depth)] {
		calls = append(calls, fmt.Sprintf("%s (%s:%d)", path.Base(f.Function), path.Base(f.File), f.Line))
	}
	event := p.NoteEffect(faultkind.Preempt, fmt.Sprintf("pauses a goroutine for %v in %s",
		length.Round(time.Microsecond), strings.Join(calls, ", called by ")))
	p.host.tieToChoice(event, p.pauses.rare)
}
