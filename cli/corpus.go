package cli

import (
	"cmp"
	"fmt"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/replayer"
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
		fmt.Fprintf(a.out, "  %s %s\n", k.Path, printer.Indent(cmp.Or(k.Summary, "was not run")))
	}
	fmt.Fprintln(a.out)
}
