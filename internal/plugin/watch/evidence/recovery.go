package evidence

import (
	"fmt"
	"time"
)

// A Recovery is the longest time for which a system has made no progress after the faults. It is measured only while the test
// states no bound for that.
type Recovery struct {
	Took time.Duration `json:"took"`
	Seed uint64        `json:"seed"`
}

func (r *Recovery) add(other Recovery) {
	if other.Took > r.Took || other.Took == r.Took && other.Seed < r.Seed { // the same in any order
		*r = other
	}
}

// clauses returns one for a summary, or none if nothing was measured.
func (r Recovery) clauses() []string {
	if r.Took == 0 {
		return nil
	}
	took := twoDigits(r.Took)
	if r.Took > time.Minute {
		took = r.Took.Round(time.Second)
	}
	return []string{fmt.Sprintf("the slowest recovery took %v, with seed %d", took, r.Seed)}
}
