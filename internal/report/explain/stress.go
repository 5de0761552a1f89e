package explain

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
)

// cures has the usual fix for a stall after each fault whose effect outlasts it. Waiting longer is none.
var cures = map[faultkind.ID]string{
	faultkind.Blackhole: "A dead connection stays in use until its owner closes it. Close it after a timeout. Go's HTTP/2 client keeps it " +
		"unless it sends pings: set SendPingTimeout in Transport.HTTP2, or grpc.WithKeepaliveParams for gRPC.",
	faultkind.NewAddress: "A server that is replaced has a new address. Its clients must resolve its name again for each connection.",
	faultkind.NXDomain:   `A name may not exist while its server is down. A client must retry after "no such host", or exit.`,
	faultkind.Failover: "After a failover, a pool can stay on the old primary. Set target_session_attrs=read-write, and give " +
		"each statement a deadline.",
}

// stress returns a sentence for each kind of stress that the failure has, and that a correct system may not be made for. It
// names the line of the Setup that would allow the failure, or the cure.
func (r *run) stress() (sentences []string) {
	result := r.result
	for _, e := range r.result.Plan {
		if faults.Waits(e) > 0 {
			sentences = append(sentences, "A fault waits for work in the background, if need be beyond the span.")
		}
		cure := cures[faults.KindOf(e.Fault)]
		if cure != "" && r.stalled() {
			sentences = append(sentences, cure)
		}
		switch f := e.Fault.(type) {
		case faults.LongValues:
			if !slices.ContainsFunc(r.result.Plan, damagesWrites) { // otherwise the values only make a write cross a sector
				advice := audience.ForAuthor(` If the system need not take values that long, add "longvalues" to Setup.Without.`)
				sentences = append(sentences, fmt.Sprintf("The clients write values of %d bytes.%s", f.Bytes, advice))
			}
		case faults.Outage:
			if !audience.IsLearner() && e.For >= time.Minute { // a shorter one is an ordinary fault, and excluding it is no cure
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
