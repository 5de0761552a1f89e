package shrinker

import (
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/watch/figures"
)

// keepsLoad reports whether the violation is that of a budget which a correct system exceeds too if it has few operations.
func (sh *shrinker) keepsLoad() bool {
	return checkname.Is(sh.want.Checker, checkname.Budget) && figures.NeedsLoad(sh.want.Kind)
}

// reduceFaults makes the plan small. The seed and the parameters stay, and with them the operations of the clients.
func (sh *shrinker) reduceFaults() {
	// If hundreds of faults each add a little, removing them one by one shows nothing more.
	const enough = 300
	if sh.Runs == 0 {
		sh.budget.runs = min(sh.budget.runs, sh.shrunk.Runs+enough)
	}
	for smaller := true; smaller && sh.running(); {
		smaller = sh.removeFaults(nil)
		smaller = sh.simplifyFaults(nil) || smaller
	}
	sh.shrunk.After.Choices = sh.shrunk.Before.Choices
	sh.shrunk.Minimal, sh.isolated = sh.running(), sh.running()
}
