package shrinker

import (
	"cmp"
	"slices"
	"strconv"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// A size that the Setup states is part of the system: a barrier for three clients hangs with two, also after its bug is
// fixed. So no candidate has another value for it. Where a smaller value would give a run with few operations, candidates
// leave out the others by their choices, as any shrunk run does.

func (sh *shrinker) isStated(parameter string) bool { return slices.Contains(sh.stated, parameter) }

func clientNames(r *runner.Result) (names []string) {
	for _, id := range r.World.Clients() {
		names = append(names, r.World.Name(id))
	}
	return names
}

// workloadOf returns how many clients the workload of a candidate has, and the most operations that one of them has. Both
// are 0 without a workload.
func (sh *shrinker) workloadOf(config runner.Config) (clients, each int) {
	size := func(parameter string) int {
		n, _ := strconv.Atoi(cmp.Or(config.Parameters[parameter], sh.shrunk.Result.Values[parameter])) // 0 if it has none
		return n
	}
	clients = size("clients")
	if clients == 0 {
		return 0, 0
	}
	return clients, (size("operations") + clients - 1) / clients
}

// omissions returns the choices that leave out operations of a client, which has so many.
func omissions(client string, operations int, omits func(operation int) bool) (overrides []choice.Override) {
	for i := range operations {
		if omits(i) {
			key := choice.Key{Domain: "rand", Subject: client + runspec.OperationPurpose, Index: uint64(i)}
			overrides = append(overrides, choice.Override{Key: key})
		}
	}
	return overrides
}

// drawOmissions returns the choices that leave a sample about as few operations as a parameter would, if their number is
// stated. Its faults are in the first part of the fault phase, the whole halved so many times, and so are these operations.
func (sh *shrinker) drawOmissions(sample runner.Config, most int, halvings uint64, draw *choice.Stream) (overrides []choice.Override) {
	clients, each := sh.workloadOf(sample)
	if !sh.isStated("operations") || clients == 0 {
		return nil
	}
	wanted := most
	if draw.N(2) == 0 {
		wanted = 1 + int(draw.N(uint64(most)))
	}
	inTime := max(each>>halvings, (wanted+clients-1)/clients) // of the operations of each client
	omits := func(operation int) bool {
		return operation >= inTime || draw.N(uint64(inTime*clients)) >= uint64(wanted)
	}
	for _, client := range sh.clients {
		overrides = append(overrides, omissions(client, each, omits)...)
	}
	return overrides
}

// reseedOperations does for a number of operations that is stated what [shrinker.reseedParameters] does for others: it
// keeps one in up to 32. That needs a run whose other choices still come from its seed.
func (sh *shrinker) reseedOperations() {
	if !sh.isStated("operations") || sh.best.Choices.Benign {
		return
	}
	_, each := sh.workloadOf(sh.best)
	for divisor := 32; divisor > 1 && sh.shrunk.Result.Operations > fewOperations && sh.running(); divisor /= 2 {
		if divisor > each {
			continue
		}
		omits := func(operation int) bool { return operation%divisor != 0 }
		config := sh.best
		config.Overrides = slices.DeleteFunc(slices.Clone(config.Overrides), func(o choice.Override) bool {
			return isOperation(o.Key) && omits(int(o.Index))
		})
		for _, client := range sh.clients {
			config.Overrides = append(config.Overrides, omissions(client, each, omits)...)
		}
		if sh.tryAnySeed(config, 0, reseeds) {
			return
		}
	}
}
