package service

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// noteRetry says what a caller does after try number n has failed, if it has tries and time left.
func noteRetry(env sim.Env, c Call, n int, unlimited, retries bool) {
	switch {
	case narrate.DiscardsLog(env):
	case !retries:
		env.Log("gives up %s: its retry budget is spent", c.Key)
	case unlimited:
		env.Log("retries %s after try %d, without a budget", c.Key, n)
	default:
		env.Log("retries %s after try %d, from its budget", c.Key, n)
	}
}

// notePauseOver says what an open breaker does with a call after its pause.
func notePauseOver(env sim.Env, c Call, halfOpens bool) {
	switch {
	case narrate.DiscardsLog(env):
	case halfOpens:
		env.Log("lets the call for %s through its breaker, whose pause is over", c.Key)
	default:
		env.Log("rejects the call for %s at its breaker, whose pause is over", c.Key)
	}
}
