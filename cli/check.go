package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/search/judge"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// checkObject is the result of checking a history as JSON.
type checkObject struct {
	File        string               `json:"file"`
	Input       history.Format       `json:"input"`
	Model       string               `json:"model"`
	Level       string               `json:"level,omitempty"`     // of transactions: the one that is required
	Strongest   []string             `json:"strongest,omitempty"` // of transactions: the strongest that hold
	Verdict     checkers.Verdict     `json:"verdict"`
	Violations  []checkers.Violation `json:"violations"`
	Operations  int                  `json:"operations"`
	Keys        int                  `json:"keys"`
	Undecided   []string             `json:"undecided"`        // keys for which time ran out
	Reason      string               `json:"reason,omitempty"` // why the verdict is unknown
	WallSeconds float64              `json:"wallSeconds"`
	Error       string               `json:"error,omitempty"` // a file that could not be written
}

func (a *app) checkCommand() *cobra.Command {
	var modelID, input, level string
	var outputs outputs
	var budget time.Duration
	c := &cobra.Command{
		Use:   "check FILE",
		Short: "check a recorded history for linearizability or isolation",
		Long: `Check decides whether a recorded history is linearizable: whether there is an
order in which each operation takes effect at one moment between its call and its
return. If there is none, it prints a few operations that prove it.

Of transactions, check finds the strongest isolation level that holds, and anomalies
that stronger ones exclude. The verdict is about the level that --level names.

It reads Jepsen's logs and EDN histories, Porcupine's key-value logs, and JSON
lines (see the documentation of package history). FILE - is standard input.`,
		Example: `  seedbed check history.edn --model cas-register
  seedbed check history.jsonl --model kv --budget 1m
  seedbed check transactions.edn --level serializable`,
		Args: one("a file", "seedbed check FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := outputs.check(args[0]); err != nil {
				return err
			}
			if budget < 0 {
				return fmt.Errorf("--budget %v: want 0 or more", budget)
			}
			began := time.Now()
			recording, err := readRecording(args[0], input)
			if err != nil {
				return err
			}
			model, err := modelFor(recording, modelID)
			if err != nil {
				return err
			}
			if err := model.Accepts(recording.History); err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			want, err := levelNamed(level)
			if err != nil {
				return err
			}
			if model.ID != "transactions" && want != isolation.StrictSerializable { // which is linearizability
				return fmt.Errorf("--level %s is for transactions: the model %s is checked for linearizability",
					level, model.ID)
			}
			j, err := judge.Recording(c.Context(), recording, model, want, budget)
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			wall := time.Since(began)
			unwritten := writeOutput("--html", &outputs.html, func(w io.Writer) error { return page.WriteHistory(w, recording.History, model) })
			a.exitWith(j.Verdict)
			if a.json() {
				a.print(checkObject{
					File: args[0], Input: recording.Format, Model: model.ID, Level: j.Level, Strongest: j.Strongest,
					Verdict:    j.Verdict,
					Violations: emptyNotNull(j.Violations), Operations: recording.History.Len(),
					Keys: j.Keys, Undecided: emptyNotNull(j.Undecided), WallSeconds: wall.Seconds(),
					Error:  errorText(unwritten),
					Reason: j.Reason(),
				})
				return unwritten
			}
			fmt.Fprintf(a.out, "%s: %s as %s\n", args[0], a.paint.verdict(j.Verdict),
				strings.TrimSpace(j.Level+" "+model.ID))
			a.printViolations(j.Violations)
			a.printBlock(outputs.lines())
			fmt.Fprintf(a.out, "\n%s, %s, in %s\n", prose.LargeCount(recording.History.Len(), "operation"), j.Summary,
				short(wall))
			return unwritten
		},
	}
	c.Flags().StringVar(&modelID, "model", "", "check against `MODEL`; see the list command (default: the one that the file names)")
	c.Flags().StringVar(&level, "level", isolation.StrictSerializable.String(), "the isolation `LEVEL` that transactions must have")
	c.Flags().StringVar(&input, "input", "", "`FORMAT` of the file: json, jepsen-log, jepsen-edn or porcupine-kv (default: detected)")
	c.Flags().StringVar(&outputs.html, "html", "", "write a page to `FILE` that shows the operations on a timeline")
	c.Flags().DurationVar(&budget, "budget", time.Minute, "stop with the verdict unknown after a real `DURATION`; 0 for no limit")
	return c
}

func levelNamed(name string) (isolation.Level, error) {
	l, ok := isolation.Find(name)
	if !ok {
		return 0, &unknownName{What: "isolation level", Name: name, Known: each(isolation.Levels(), isolation.Level.String)}
	}
	return l, nil
}

// modelFor returns the model with this ID, or if it is "" the one that the
// recording names.
func modelFor(recording *history.Recording, id string) (models.Model, error) {
	if id == "" {
		id = recording.Model
	}
	unknown := &unknownName{What: "model", Name: id}
	for _, m := range models.All() {
		if m.ID == id {
			return m, nil
		}
		unknown.Known = append(unknown.Known, m.ID)
	}
	if id == "" {
		return models.Model{}, fmt.Errorf("the file names no model: want --model with one of %s", strings.Join(unknown.Known, ", "))
	}
	return models.Model{}, unknown
}
