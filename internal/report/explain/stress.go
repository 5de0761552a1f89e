package explain

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/run/faults"
)

// stress returns a sentence for each kind of stress that the failure has, and that a correct system may not be made for. It
// names the line of the Setup that would allow the failure.
func (r *run) stress() (sentences []string) {
	result := r.result
	for _, e := range r.result.Plan {
		if faults.Waits(e) > 0 {
			sentences = append(sentences, "A fault waits for work in the background, if need be beyond the span.")
		}
		switch f := e.Fault.(type) {
		case faults.LongValues:
			if !slices.ContainsFunc(r.result.Plan, damagesWrites) { // otherwise the values only make a write cross a sector
				advice := audience.ForAuthor(` If the system need not take values that long, add "longvalues" to Setup.Without.`)
				sentences = append(sentences, fmt.Sprintf("The clients write values of %d bytes.%s", f.Bytes, advice))
			}
		case faults.Outage:
			if !audience.IsLearner() {
				sentences = append(sentences, `If the system need not outlast an outage of minutes, add "outage" to Setup.Without.`)
			}
		}
	}
	rested := result.Rested()
	if rested > 0 {
		advice := audience.ForAuthor(" If the system need not be right for that long, set Setup.Rest to a shorter time, or to -1 for none.")
		sentences = append(sentences, fmt.Sprintf("The violation comes %v after the clients have finished.%s", rested.Round(time.Second), advice))
	}
	return slices.Compact(sentences)
}

// damagesWrites reports whether an entry may tear a write, or make it short.
func damagesWrites(e faults.Entry) bool {
	switch e.Fault.(type) {
	case faults.Place, faults.Point, faults.React, faults.PowerLoss, faults.DiskFull, faults.DiskLimit:
		return true
	}
	return false
}
