package selection

import (
	"regexp"
	"slices"

	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// grave matches the output of a server that has panicked or given up, whether or not its process has ended.
var grave = regexp.MustCompile(`(?i)\b(panic(ked|king)?|fatal|recovered from)\b|runtime/debug\.Stack|goroutine \d+ \[running\]`)

// alarmsOf returns, for each server, its first line of output about a panic, and its first line of error that is new. A line is new if
// nothing like it is printed before the first fault, or in any of the passing runs. A server that recovers from a panic stays up, so
// such a line may be all that tells why it has stopped working.
func alarmsOf(failing *steps.Service, passing []*steps.Service) (alarms []*steps.Action) {
	usual := usualShapes(passing)
	hasGrave, hasError := make(map[sim.NodeID]bool), make(map[sim.NodeID]bool)
	firstFault := slices.IndexFunc(failing.Actions, func(a *steps.Action) bool { return a.AfterFault })
	for i, a := range failing.Actions {
		if a.Kind != steps.Prints || stackFrame.MatchString(a.Text) {
			continue
		}
		shape := shapeOf(a)
		switch {
		case usual[shape] > 0:
		case !hasGrave[a.Node] && grave.MatchString(a.Text):
			hasGrave[a.Node], hasError[a.Node] = true, true
			alarms = append(alarms, a)
		case i < firstFault:
			usual[shape]++
		case !hasError[a.Node] && firstFault >= 0 && looksLikeError(a.Text):
			hasError[a.Node] = true
			alarms = append(alarms, a)
		}
	}
	return alarms
}

// weighAlarms makes sure that the alarms of a stall are shown. The lines of error that follow while the clients wait only repeat that
// nothing works, so a few of each server are enough.
func weighAlarms(actions, alarms []*steps.Action, focus *Focus, weights map[*steps.Action]int) {
	const mostComplaints = 3
	complaints := make(map[sim.NodeID]int)
	for _, a := range actions {
		switch {
		case slices.Contains(alarms, a):
			weights[a] = max(weights[a], 0) + decisive
		case a.Kind == steps.Prints && a.At >= focus.Calm && weights[a] > 0 && weights[a] < decisive:
			complaints[a.Node]++
			if complaints[a.Node] > mostComplaints {
				weights[a] = -slight
			}
		}
	}
}
