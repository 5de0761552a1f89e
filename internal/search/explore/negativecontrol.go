package explore

import (
	"context"
	"fmt"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/watch/evidence"
)

// wipedRuns is the most runs of a negative control. Nearly always the first one is noticed.
const wipedRuns = 3

// negativeControl tests a hunt that has found the things of a service to be durable: it must miss them when all disks are
// wiped. Otherwise the report gets an omission. The verdict stays, since a service may rightly keep them elsewhere.
func (h *Hunt) negativeControl(ctx context.Context, report *Report) {
	whole := !h.isPart && h.Sabotage == "" && h.Strategy != "replay"
	if !whole || report.Evidence.Count(evidence.Kept) == 0 || report.Verdict() != checkers.Holds {
		return
	}
	const subject = "whether the test would notice lost data"
	config := h.Config
	for run := range uint64(wipedRuns) {
		config.Seed = h.From + run
		result, err := h.executor().RunNegativeControl(ctx, config)
		switch {
		case h.Test != nil && h.Test() != "":
			report.Notes = append(report.Notes, "t.Error or t.Fatal was called in a run whose disks were wiped on purpose, to see "+
				subject+": assert with World.Always instead")
			return
		case err != nil:
			report.Evidence.Omit(subject + ", since the run with wiped disks was not finished: " + prose.FirstLines(err.Error(), 1))
			return
		case result.Verdict != checkers.Holds:
			return
		}
	}
	report.Evidence.Omit(fmt.Sprintf("that things are saved on a disk: the test also passes %d runs in which all servers "+
		"lose their memory and their disks. The things are in an outside API or in a variable that was made outside "+
		"the function of a machine, or Service.Want also matches a missing thing", wipedRuns))
}
