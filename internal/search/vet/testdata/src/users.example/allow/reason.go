package allow

import (
	"time"

	"seedbed.example/sim"
)

func another(p *sim.Process) {
	/* want `needs a reason` */ //seedbed:allow
	_ = time.Now()              // want `time.Now`
}
