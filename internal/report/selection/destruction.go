package selection

import (
	"slices"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A Loss says how much the data matters that a call of a restart destroys. A restart may rebuild any number of files, so
// the calls are told apart by what was written to each file before.
type Loss int

// The losses, from the least to the greatest.
const (
	NoLoss        Loss = iota
	LossOfSetUp        // only starts have written the file
	LossOfWork         // the server has written it while it was running
	LossOfSubject      // it has had something that the violation names
)

// lossesOfRestart is how many actions of a restart are shown at most because they destroy data.
const lossesOfRestart = 8

// Losses returns the calls with which servers truncate, remove, replace or overwrite data while they restart.
func Losses(actions []*steps.Action, focus *Focus) map[*simdisk.Operation]Loss {
	losses := make(map[*simdisk.Operation]Loss)
	worth := make(fileWorth)
	restarting := make(map[sim.NodeID]bool)
	for _, a := range actions {
		switch a.Kind {
		case steps.Starts:
			restarting[a.Node] = a.At > 0
		case steps.Answers:
			restarting[a.Node] = false
		}
		inStart := a.Task.Actions[0].Kind == steps.Starts
		// A recovery may go on after a wait, or in the first request.
		inRecovery := restarting[a.Node] && !inStart
		for _, o := range a.Disk {
			loss := worth.follow(a.Node, o, inStart, focus)
			// Overwriting is the ordinary work of many stores, so it counts only in the start itself.
			if loss != NoLoss && (inStart && a.Task.Head.At > 0 || inRecovery && o.Op != opkind.Write) {
				losses[o] = loss
			}
		}
	}
	return losses
}

// fileWorth has for each file the loss that it would be to destroy its data.
type fileWorth map[fileOfNode]Loss

type fileOfNode struct {
	node sim.NodeID
	name string
}

// follow notes what a call does to its files, and returns the loss that it causes.
func (w fileWorth) follow(node sim.NodeID, o *simdisk.Operation, inStart bool, focus *Focus) (loss Loss) {
	if o.Err != nil {
		return NoLoss
	}
	file := fileOfNode{node, o.File}
	target := file
	if o.Op == opkind.Rename {
		target.name = o.To
	}
	if o.Destroyed > 0 {
		loss = max(w[target], LossOfSetUp)
	}
	switch {
	case o.Op == opkind.Write && (w[file] == LossOfSubject || focus.Mentions(o.File+" "+string(o.Data))):
		w[file] = LossOfSubject
	case o.Op == opkind.Write && !inStart:
		w[file] = LossOfWork
	case o.Exchanged:
		w[file], w[target] = w[target], w[file]
	case o.Op == opkind.Rename:
		moved := w[file]
		delete(w, file)
		w[target] = moved
	case o.Op == opkind.Remove, o.Op == opkind.Truncate && o.Bytes == 0:
		delete(w, file)
	}
	return loss
}

// weighLosses makes sure that each restart shows the calls with which it destroys the most valuable data.
func weighLosses(actions []*steps.Action, focus *Focus, weights map[*steps.Action]int) {
	losses := Losses(actions, focus)
	greatest := make(map[*steps.Action]Loss)
	var restarts [][]*steps.Action
	current := make(map[sim.NodeID]int) // an index of restarts
	for _, a := range actions {
		if a.Kind == steps.Starts {
			current[a.Node] = len(restarts)
			restarts = append(restarts, nil)
		}
		for _, o := range a.Disk {
			greatest[a] = max(greatest[a], losses[o])
		}
		if greatest[a] != NoLoss {
			restarts[current[a.Node]] = append(restarts[current[a.Node]], a)
		}
	}
	for _, destructive := range restarts {
		sorted.StableFunc(destructive, func(a, b *steps.Action) int { return int(greatest[b] - greatest[a]) })
		// Files that each start makes anew are worth a line only if the restart destroys nothing else.
		if len(destructive) > 0 && greatest[destructive[0]] > LossOfSetUp {
			destructive = slices.DeleteFunc(destructive, func(a *steps.Action) bool { return greatest[a] == LossOfSetUp })
		}
		for _, a := range destructive[:min(len(destructive), lossesOfRestart)] {
			weights[a] = max(weights[a], weightOfLoss[greatest[a]])
		}
	}
}

var weightOfLoss = [...]int{LossOfSetUp: notable, LossOfWork: decisive, LossOfSubject: decisive + strong}
