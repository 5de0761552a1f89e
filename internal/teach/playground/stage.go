package playground

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A stage is what the page shows around a run: the claim, what has become of it, and what the user can do.
type stage struct {
	Claim string `json:"claim"`
	// Outcome is "holds", "broken", "unknown", or "other" if the run violates something that the claim is not about.
	Outcome string `json:"outcome"`
	Why     string `json:"why"` // in general, what the bug or the setting does; or why the outcome is unknown

	WhySafe string `json:"whySafe,omitempty"` // in general, what safe settings do in place of weaker ones

	NotTested []string `json:"notTested,omitempty"` // what the Setup requests, and a run that holds has not used

	Variant  string   `json:"variant"` // "" if the experiment is none of those of the start
	Hint     string   `json:"hint"`
	Solution []Action `json:"solution"`

	Corrected *Experiment `json:"corrected"` // the same without the bug; nil if it has none
	Faulty    *Experiment `json:"faulty"`    // the reverse: the variant whose claim a correct one makes; nil if there is none

	Cursor time.Duration `json:"cursor"` // of the start
	Span   time.Duration `json:"span"`   // no action can be later
	Menu   menu          `json:"menu"`
	Holds  []hold        `json:"holds"`
	Deeds  []deed        `json:"deeds"` // one for each action
}

// A deed is an action in words, and what has come of it.
type deed struct {
	Text     string        `json:"text"`
	Answer   string        `json:"answer,omitempty"`  // to a request
	Answered time.Duration `json:"answered,omitzero"` // when the request has succeeded
	Missed   string        `json:"missed,omitempty"`  // why it had no effect
}

func (t *trial) stage() *stage {
	s := &stage{Hint: generalHint, Cursor: t.start.cursor, Span: t.span, Menu: t.menu, Holds: []hold{}, Deeds: []deed{}}
	claim, why := t.start.claim, ""
	if m, ok := t.scenario.Mistake(t.Mistake); ok {
		s.Hint = "The injected bug: " + m.Summary + "."
		why = s.Hint
	}
	v := t.start.variantOf(t.Experiment)
	if v != nil {
		s.Variant, s.Hint, s.Solution, why = v.id, v.hint, v.solution, cmp.Or(v.why, why)
	}
	s.Corrected, s.Faulty = t.corrected(), t.faulty()
	claimant := cmp.Or(t.correctedVariant(), v)
	if claimant != nil && claimant.claim.text != "" {
		claim = claimant.claim
	}
	if t.checksOtherwise(claimant) {
		claim.text, claim.by = "The system passes the checks that apply with these settings.", nil
	}
	s.Claim = claim.text
	switch {
	case t.Verdict == checkers.Unknown:
		s.Outcome, s.Why = "unknown", t.Reason
	case t.Verdict == checkers.Holds:
		s.Outcome, s.NotTested = "holds", t.notTested()
		if weaker := t.correctedVariant(); weaker != nil && !t.checksOtherwise(nil) {
			s.WhySafe = weaker.whySafe
		}
	case slices.ContainsFunc(t.Violations, claim.isBrokenBy):
		s.Outcome, s.Why = "broken", why
	default:
		s.Outcome, s.Why = "other", why
	}
	if t.script == nil || !t.script.Followed {
		s.Menu = menu{}
	} else if !t.script.Prefers && t.start.operations == nil {
		s.Menu.Servers = nil
	}
	for _, e := range t.Result.Plan {
		if h, ok := holdOf(e); ok {
			h.Until = min(h.Until, t.span)
			s.Holds = append(s.Holds, h)
		}
	}
	for i := range t.Actions {
		s.Deeds = append(s.Deeds, t.deed(i))
	}
	return s
}

// notTested returns what the Setup requests, and the run has not used.
func (t *trial) notTested() []string {
	facts := judge.FactsOf(t.Result)
	lines := facts.Unused()
	if t.skipsReady && !facts.General {
		lines = append(lines, "Setup.Ready, since faults and requests come at the times that you choose")
	}
	return lines
}

// checksOtherwise reports whether the run has a setting with which the checks may no longer test the claim. The
// variant may be nil.
func (t *trial) checksOtherwise(v *variant) bool {
	return slices.ContainsFunc(t.scenario.Parameters, func(p runner.Parameter) bool {
		meant := t.Values[p.ID] == p.Default || v != nil && t.Values[p.ID] == v.parameters[p.ID]
		return !meant && slices.Contains(t.start.decisive, p.ID)
	})
}

func (c claim) isBrokenBy(v checkers.Violation) bool {
	return c.by == nil || slices.Contains(c.by, v.Checker) || slices.Contains(c.by, v.Checker+"/"+v.Kind)
}

// deed describes the action with this index.
func (t *trial) deed(i int) deed {
	a, d := t.Actions[i], deed{Missed: t.effects[i].missed}
	node, peer := t.name(a.Node), t.name(a.Peer)
	switch a.Do {
	case "request":
		return t.requestDeed(a, i)
	case "cut", "heal":
		d.Text = fmt.Sprintf("%s the link between %s and %s", a.Do, node, peer)
	case "drop", "deliver", "delay":
		d.Text = fmt.Sprintf("%s %s from %s to %s", a.Do, a.Message, node, peer)
	default:
		d.Text = a.Do + " " + node
	}
	if time.Duration(a.At) > t.Simulated {
		d.Missed = notReached
	}
	return d
}

func (t *trial) requestDeed(a Action, i int) deed {
	r, client, what := t.effects[i].request, t.menu.Clients[a.Client-1], a.Operation
	d := deed{Missed: notReached}
	if !t.script.Followed {
		d.Missed = "the clients of this scenario take no requests"
	}
	if operations := t.World.History().Operations(); r.Begun {
		d.Missed = ""
		if r.After >= 0 {
			operations = operations[:r.After]
		}
		for _, op := range operations[r.Before:] { // the last one counts, if the client has tried again
			if op.Client != t.World.Client(client) {
				continue
			}
			d.Answer = map[history.Outcome]string{history.Unknown: "no answer", history.Failed: "failed"}[op.Outcome]
			if op.Outcome == history.OK {
				d.Answer, d.Answered = models.Describe(op.Input, op.Output), op.Return
			}
			if r.Input != nil {
				what = fmt.Sprint(op.Input)
			}
		}
	}
	if d.Text = t.name(client) + ": " + what; a.Node != 0 {
		d.Text += " at " + t.name(a.Node)
	}
	return d
}

// name returns the name of a server or client, of which an address can have any number.
func (t *trial) name(id sim.NodeID) string {
	if id < 1 || id > sim.NodeID(len(t.World.Servers())+len(t.World.Clients())) {
		return "node " + id.String()
	}
	return t.World.Name(id)
}
