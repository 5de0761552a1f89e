package cli

import (
	"fmt"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/command/printer"
	"seedbed.example/internal/pipeline/replayer"
)

// corpusObject is a repro file of a corpus as JSON, with the result of its run.
type corpusObject struct {
	Repro         string              `json:"repro"` // path of the file
	Expected      *checkers.Violation `json:"expected"`
	Verdict       checkers.Verdict    `json:"verdict"`
	SameViolation bool                `json:"sameViolation"`
	SameTrace     bool                `json:"sameTrace"`
	Reason        string              `json:"reason,omitempty"` // why the verdict is unknown
	Renewal       string              `json:"renewal,omitempty"`
	Conclusion    string              `json:"conclusion,omitempty"` // why the file passes, and what that may not show
}

func newCorpusObjects(c *replayer.Corpus) []corpusObject {
	objects := []corpusObject{}
	if c == nil {
		return objects
	}
	for _, k := range c.Entries {
		if k.Ran {
			objects = append(objects, corpusObject{k.Path, k.Repro.Violation, k.Verdict, k.SameViolation, k.SameTrace,
				k.Reason, k.Renewal, k.Conclusion})
		}
	}
	return objects
}

// printCorpus prints the results of the repro files that ran first.
func (a *app) printCorpus(c *replayer.Corpus) {
	if c == nil {
		return
	}
	fmt.Fprintf(a.out, "Repro files: %d of %d reproduced", c.StillFailing(), len(c.Entries))
	if c.OtherScenarios > 0 {
		fmt.Fprintf(a.out, ", %d of other scenarios skipped", c.OtherScenarios)
	}
	if len(c.OtherFiles) > 0 {
		fmt.Fprintf(a.out, "; not named *.repro.json, and skipped: %s", strings.Join(c.OtherFiles, ", "))
	}
	fmt.Fprintln(a.out)
	for _, k := range c.Entries {
		fmt.Fprintf(a.out, "  %s: %s\n", k.Path, corpusResult(&k))
	}
	fmt.Fprintln(a.out)
}

func corpusResult(k *replayer.CorpusEntry) string {
	same, other := "still holds", "no longer holds"
	if v := k.Repro.Violation; v != nil {
		same, other = "still violates "+v.Checker, "no longer violates "+v.Checker
	}
	switch {
	case !k.Ran:
		return "not run"
	case k.Verdict == checkers.Unknown:
		return "unknown: " + printer.Indent(k.Reason)
	case k.Renewal != "":
		return "still fails: its own run holds, but " + k.Renewal
	case k.SameTrace && k.SameViolation:
		return same
	case k.SameViolation:
		return same + ", in a different run"
	case k.Conclusion != "":
		return fmt.Sprintf("%s: %v\n    It %s.", other, k.Verdict, k.Conclusion)
	default:
		return fmt.Sprintf("%s: %v", other, k.Verdict)
	}
}
