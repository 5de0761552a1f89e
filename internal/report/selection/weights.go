package selection

import (
	"cmp"
	"regexp"
	"slices"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// What speaks for an action adds up to its weight. One with a negative weight is not worth a line.
const (
	slight   = 1
	notable  = 2
	strong   = 4
	decisive = 16
)

// weigh returns how likely each action is to matter. Beats is the result of [heartbeats].
func weigh(actions []*steps.Action, focus *Focus, passing []*steps.Service, beats map[*steps.Action]bool) map[*steps.Action]int {
	weights := make(map[*steps.Action]int)
	usual := usualShapes(passing)
	relevance := relevanceOf(actions, focus)
	seen := make(map[string]int)
	intact := intactRedis(actions)
	harmed := slices.ContainsFunc(actions, harmsFiles)
	for _, a := range actions {
		shape := shapeOf(a)
		seen[shape]++
		add := func(applies bool, weight int) {
			if applies {
				weights[a] += weight
			}
		}
		unusual := usual[shape] < len(passing)
		weights[a] = relevance[a]
		add(unusual && a.Task.Actions[0].Kind != steps.Starts, notable) // passing runs may just have no restart
		add(a.Changes() || a.Kind == steps.Sends, notable)
		add(a.Troubled() || a.Kind == steps.Prints && unusual && looksLikeError(a.Text), notable)
		add(a.Task.OfClient || len(a.Task.During) > 0, notable)
		add(seen[shape] > alike && weights[a] > 0, -notable)
		add(a.Task.Early && !unusual, -strong-slight)
		add(a.Task.Early && !unusual && a.Task.Actions[0].Kind != steps.Starts && a.Changes(), strong) // how it stores data
		add(focus.Proves(a.Task), strong)
		add(isLoading(a) && seen[shape] <= alike, strong+notable)
		add(isLandmark(a) && !a.Task.OfClient, decisive)
		add(a.Exchange != nil && a.Exchange.Promotes, decisive)
		add(freesLocks(a), decisive)
		isHeartbeat, betweenServers := beats[a]
		add(betweenServers && !isHeartbeat && a.Exchange.Protocol == "net/rpc", strong)
		if a.Write != nil && a.Write.Binary && relevance[a] == 0 && !focus.Proves(a.Task) {
			weights[a] = min(weights[a], 0)
		}
		// How a first start sets up its files matters only if something happens to them.
		setsUp := a.Kind == steps.UsesDisk && a.Changes() && a.Task.Actions[0].Kind == steps.Starts && a.Task.Head.At == 0
		if isRoutine(a) || setsUp && !harmed || intact[a.Node] && (a.Kind == steps.UsesDisk || a.At == 0) {
			weights[a] = -slight
		}
	}
	weighLastWords(actions, focus.Asserter, weights)
	foldStarts(actions, weights)
	weighLosses(actions, focus, weights)
	return weights
}

// heartbeats returns the requests that servers have received from each other, and whether each is of the most common kind.
// The others are votes, snapshots and the like.
func heartbeats(actions []*steps.Action) map[*steps.Action]bool {
	byTitle, most := make(map[string][]*steps.Action), 0
	for _, a := range actions {
		if a.Kind == steps.Asks && a.Exchange.Received && !a.Task.OfClient {
			title := withoutNumbers(a.Exchange.Asked.Title)
			byTitle[title] = append(byTitle[title], a)
			most = max(most, len(byTitle[title]))
		}
	}
	isHeartbeat := make(map[*steps.Action]bool)
	for _, alike := range byTitle {
		for _, a := range alike {
			isHeartbeat[a] = len(alike) == most
		}
	}
	return isHeartbeat
}

// isLoading reports whether an action is a request with which a server that restarts gets its data back.
func isLoading(a *steps.Action) bool {
	first := a.Task.Actions[0]
	return a.Kind == steps.Asks && a.Exchange.Safe && first.Kind == steps.Starts && first.At > 0
}

func isRoutine(a *steps.Action) bool {
	if a.Exchange != nil {
		return a.Exchange.Routine || a.Exchange.IsMereGreeting()
	}
	return a.Write != nil && a.Write.Routine
}

func harmsFiles(a *steps.Action) bool {
	return a.Kind == steps.Crashes || a.Kind == steps.UsesDisk && a.Troubled()
}

// intactRedis returns the servers of Redis whose files only repeat their commands, since nothing has happened to them.
func intactRedis(actions []*steps.Action) map[sim.NodeID]bool {
	intact := make(map[sim.NodeID]bool)
	for _, a := range actions {
		if a.Exchange != nil && a.Exchange.Protocol == "Redis" {
			intact[sim.NodeID(a.Exchange.Server)] = true
		}
	}
	for _, a := range actions {
		if harmsFiles(a) || a.Kind == steps.Exits {
			delete(intact, a.Node)
		}
	}
	return intact
}

// usualShapes returns how many of the runs have each shape.
func usualShapes(runs []*steps.Service) map[string]int {
	counts := make(map[string]int)
	for _, run := range runs {
		own := make(map[string]bool)
		for _, a := range run.Actions {
			own[shapeOf(a)] = true
		}
		for shape := range own {
			counts[shape]++
		}
	}
	return counts
}

// relevanceOf returns how closely each action concerns the violation or a damaged file. The rest of its task gains
// a little.
func relevanceOf(actions []*steps.Action, focus *Focus) map[*steps.Action]int {
	relevance := make(map[*steps.Action]int)
	ofTask := make(map[*steps.Task]int)
	damaged := DamagedFiles(actions)
	for _, a := range actions {
		if indexOfWord(a.Content(), focus.Subject) >= 0 {
			relevance[a] += notable
		}
		if focus.Mentions(a.Content()) {
			relevance[a] += strong
		}
		if slices.ContainsFunc(a.Disk, func(o *simdisk.Operation) bool { return damaged[o.File] || damaged[o.To] || steps.IsDiskFault(o) }) {
			relevance[a] += strong
		}
		if relevance[a] > 0 && a.Task.Actions[0].Kind != steps.Starts {
			ofTask[a.Task] = notable
		}
	}
	for _, a := range actions {
		relevance[a] = max(relevance[a], ofTask[a.Task])
	}
	return relevance
}

// DamagedFiles returns the names of the files that crashes have damaged.
func DamagedFiles(actions []*steps.Action) map[string]bool {
	names := make(map[string]bool)
	for _, a := range actions {
		for _, file := range a.Damage.Files {
			names[file.Name] = true
		}
		for _, o := range a.Damage.Undone {
			names[cmp.Or(o.To, o.File)] = true
		}
	}
	return names
}

// stackFrame matches the lines of a stack that Go prints.
var stackFrame = regexp.MustCompile(`^(\t.*\.go:\d+.*|\S+\(.*\)|goroutine \d+ \[.*|created by .*)$`)

// weighLastWords adds weight to what a program prints before it exits or panics.
func weighLastWords(actions []*steps.Action, asserter sim.NodeID, weights map[*steps.Action]int) {
	left := map[sim.NodeID]int{asserter: lastWords}
	for _, a := range slices.Backward(actions) {
		switch {
		case a.Kind == steps.Exits:
			left[a.Node] = lastWords
		case a.Kind == steps.Starts || a.Kind == steps.IsSignaled:
			left[a.Node] = 0
		case a.Kind == steps.Prints && stackFrame.MatchString(a.Text):
			if a.Node == asserter { // the violation has its stack
				weights[a] = -slight
			}
		case a.Kind == steps.Prints && left[a.Node] > 0:
			left[a.Node]--
			weights[a] += decisive
		}
	}
}
