package cli

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/checkers/workload"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/histories/historycheck"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/search/printer"
)

// checkHeap is the size of the heap at which a check begins to save memory instead of time.
const checkHeap = 300 << 20

// checkObject is the result of checking a history as JSON.
type checkObject struct {
	File        string               `json:"file"`
	Input       historyfile.Format   `json:"input"`
	Model       string               `json:"model"`
	Checker     string               `json:"checker"`             // of the property that the verdict is about
	Level       string               `json:"level,omitempty"`     // of transactions: the one that is required
	Strongest   []string             `json:"strongest,omitempty"` // of transactions: the strongest that hold
	Verdict     checkers.Verdict     `json:"verdict"`
	Violations  []checkers.Violation `json:"violations"`
	Operations  int                  `json:"operations"`
	Keys        int                  `json:"keys"`
	Undecided   []string             `json:"undecided"`           // keys for which time ran out
	Reason      string               `json:"reason,omitempty"`    // why the verdict is unknown
	Counts      map[string]int       `json:"counts,omitempty"`    // of a workload: how often each thing occurred, by its name
	Latencies   []latencyObject      `json:"latencies,omitempty"` // of set-full: the times until elements were stable or lost
	WallSeconds float64              `json:"wallSeconds"`
	Error       string               `json:"error,omitempty"` // a file that could not be written
}

// latencyObject is the distribution of a time as JSON.
type latencyObject struct {
	Until  string  `json:"until"`         // stable or lost
	Min    float64 `json:"minSeconds"`    // the shortest time
	Median float64 `json:"medianSeconds"` // the 50th percentile
	P95    float64 `json:"p95Seconds"`    // the 95th percentile
	P99    float64 `json:"p99Seconds"`    // the 99th percentile
	Max    float64 `json:"maxSeconds"`    // the longest time
}

func newLatencyObject(l workload.Latency) latencyObject {
	return latencyObject{l.Name, l.Min.Seconds(), l.Median.Seconds(), l.P95.Seconds(), l.P99.Seconds(), l.Max.Seconds()}
}

func (a *app) checkCommand() *cobra.Command {
	var modelID, input, level, porcupine string
	var settings historycheck.Settings
	var total int64
	var outputs outputs
	var budget time.Duration
	c := &cobra.Command{
		Use:   "check FILE",
		Short: "check a recorded history for linearizability, isolation or a workload's property",
		Long: `Check decides whether a recorded history is linearizable: whether there is an
order in which each operation takes effect at one moment between its call and its
return. If there is none, it prints a few operations that prove it.

Of transactions, check finds the strongest isolation level that holds, and anomalies
that stronger ones exclude. The verdict is about the level that --level names.

Models such as set, set-full, total-queue and kafka stand for the properties that
Jepsen checks. So do counter, queue and bank for a file in one of Jepsen's formats,
unless you pass --linearizable.

It reads Jepsen's and Maelstrom's histories in EDN, JSON and logs, Porcupine's
key-value logs, and JSON lines (see the documentation of package history). FILE may
be a directory of Jepsen's store, or - for standard input.`,
		Example: `  seedbed check history.edn --model cas-register
  seedbed check history.jsonl --model kv --budget 1m
  seedbed check transactions.edn --level serializable
  seedbed check history.edn --model bank --total-amount 100
  seedbed check history.edn --model cas-register --initial 0`,
		Args: one("a file", "seedbed check FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := outputs.check(args[0]); err != nil {
				return err
			}
			if sameFile(args[0], porcupine) || porcupine != "" && sameNewFile(porcupine, outputs.html) {
				return fmt.Errorf("--porcupine %s: that is the input or the page: want another file", porcupine)
			}
			if budget < 0 {
				return fmt.Errorf("--budget %v: want 0 or more", budget)
			}
			defer garbage.CollectNear(checkHeap)()
			began := time.Now()
			recording, err := a.readRecording(c.Context(), args[0], input, modelID, budget)
			if stopped := (readingStopped{}); errors.As(err, &stopped) {
				a.printUnread(args[0], modelID, stopped, time.Since(began))
				return nil
			}
			if err != nil {
				return err
			}
			if settings.Model, err = modelFor(recording, modelID); err != nil {
				return err
			}
			if settings.Level, err = levelNamed(level); err != nil {
				return err
			}
			if c.Flags().Changed("total-amount") {
				settings.Total = &total
			}
			var q *historycheck.Question
			var j historycheck.Judgement
			err = a.awaitCheck(c.Context(), recording.History, began, budget, func() (err error) {
				if q, err = historycheck.Ask(recording, settings); err != nil {
					return fmt.Errorf("%s: %w", args[0], err)
				}
				if q.Property != nil && porcupine != "" {
					return fmt.Errorf("--porcupine needs a sequential model such as kv: its page shows one order of all "+
						"operations, and %s does not require one. Use --html", q.Name)
				}
				left := budget
				if budget > 0 {
					left = max(budget-time.Since(began), 1) // 0 would be no limit
				}
				if j, err = historycheck.Recording(c.Context(), recording, q, left); err != nil {
					return fmt.Errorf("%s: %w", args[0], err)
				}
				return nil
			})
			if stopped := (readingStopped{}); errors.As(err, &stopped) {
				a.printUnread(args[0], settings.Model, stopped, time.Since(began))
				return nil
			}
			if err != nil {
				return err
			}
			if c.Context().Err() != nil {
				j.Summary = strings.Replace(j.Summary, "out of time", "interrupted", 1)
			}
			wall := time.Since(began)
			checked := &page.Check{
				File: textfile.Name(args[0]), Property: strings.TrimSpace(j.Level + " " + q.Name),
				Verdict: j.Verdict, Summary: j.Summary, Violations: j.Violations,
				Model: q.Model, Notation: historycheck.Notation(recording),
			}
			if outputs.html != "" || porcupine != "" {
				checked.History = q.Prepared(recording.History)
				for _, f := range recording.Faults {
					checked.Faults = append(checked.Faults, page.Fault(f))
				}
				checked.Initial = checked.History.Len() - recording.History.Len()
			}
			unwritten := a.writeCheckPages(c.Context(), checked, &outputs.html, &porcupine)
			a.exitWith(j.Verdict)
			if a.json() {
				a.print(checkObject{
					File: args[0], Input: recording.Format, Model: q.Name, Checker: q.Checker(),
					Level: j.Level, Strongest: j.Strongest,
					Counts: countsByName(j.Counts), Latencies: each(j.Latencies, newLatencyObject),
					Verdict:    j.Verdict,
					Violations: emptyNotNull(j.Violations), Operations: recording.History.Len(),
					Keys: j.Keys, Undecided: emptyNotNull(j.Undecided), WallSeconds: wall.Seconds(),
					Error:  errorText(unwritten),
					Reason: j.Reason(),
				})
				return unwritten
			}
			fmt.Fprintf(a.out, "%s: %s as %s\n", args[0], a.paint.Verdict(j.Verdict),
				strings.TrimSpace(j.Level+" "+q.Name))
			if q.Property != nil {
				fmt.Fprintf(a.out, "Property: %s\n", q.Summary)
			}
			a.printer().Violations(j.Violations)
			if j.Verdict == checkers.Violated && q.TakesInitial() && len(settings.Initial) == 0 && settings.Total == nil {
				fmt.Fprintln(a.out, "\nThe check assumes that the store was empty when the history began. If it was not, see --initial.")
			}
			a.printer().Block(figures(j))
			files := outputs.lines()
			if porcupine != "" {
				files = append(files, "Orders:  "+porcupine)
			}
			a.printer().Block(files)
			fmt.Fprintf(a.out, "\n%s, %s, in %s\n", prose.LargeCount(recording.History.Len(), "operation"), j.Summary,
				printer.Duration(wall))
			return unwritten
		},
	}
	c.Flags().StringVar(&modelID, "model", "", "check against `MODEL`; see the list command (default: the one that the file names)")
	c.Flags().StringVar(&level, "level", isolation.StrictSerializable.String(), "the isolation `LEVEL` that transactions must have")
	c.Flags().StringVar(&input, "input", "", "`FORMAT` of the file: json, jepsen-edn, jepsen-json, jepsen-log or porcupine-kv (default: detected)")
	c.Flags().StringVar(&outputs.html, "html", "", "write a page to `FILE` that shows the verdict, and the operations that prove it")
	c.Flags().StringVar(&porcupine, "porcupine", "", "write Porcupine's picture of all operations and their orders to `FILE`")
	c.Flags().DurationVar(&budget, "budget", time.Minute, "stop with the verdict unknown after a real `DURATION`; 0 for no limit")
	c.Flags().StringArrayVar(&settings.Initial, "initial", nil,
		"the initial `VALUE` of all keys, or KEY=VALUE of one key or account, spelled as in the file; may be repeated")
	c.Flags().BoolVar(&settings.Linearizable, "linearizable", false,
		"check Jepsen's counter, queue or bank for linearizability; for set-full, allow no stale element")
	c.Flags().Int64Var(&total, "total-amount", 0,
		"the `AMOUNT` that the balances of a bank add up to (default: that of the first read)")
	c.Flags().BoolVar(&settings.NegativeBalances, "allow-negative-balances", false,
		"allow negative balances in a bank")
	c.Flags().StringArrayVar(&settings.Accounts, "accounts", nil,
		"the `NAMES` of all accounts of a bank, separated by commas (default: any)")
	return c
}

func countsByName(counts []workload.Count) map[string]int {
	byName := make(map[string]int)
	for _, c := range counts {
		byName[c.Name] = c.Count
	}
	return byName
}

// figures returns the lines with the counts and times of a workload.
func figures(j historycheck.Judgement) (lines []string) {
	for _, c := range j.Counts {
		lines = append(lines, fmt.Sprintf("%s: %d", c.Name, c.Count))
	}
	for _, l := range j.Latencies {
		unit := time.Microsecond
		if l.Max < time.Millisecond { // such as the times of a logical clock
			unit = time.Nanosecond
		}
		at := func(d time.Duration) time.Duration { return d.Round(unit) }
		lines = append(lines, fmt.Sprintf("time until %s: min %v, median %v, p95 %v, p99 %v, max %v", l.Name,
			at(l.Min), at(l.Median), at(l.P95), at(l.P99), at(l.Max)))
	}
	return lines
}

func levelNamed(name string) (isolation.Level, error) {
	l, ok := isolation.Find(name)
	if err := isolation.Unsupported(name); err != nil {
		return 0, err
	}
	if !ok {
		return 0, &unknownName{What: "isolation level", Name: name, Known: each(isolation.AllLevels(), isolation.Level.String)}
	}
	return l, nil
}

// modelFor returns id, or if it is "" the model that the recording names.
func modelFor(recording *historyfile.Recording, id string) (string, error) {
	if id == "" {
		id = recording.Model
	}
	unknown := &unknownName{What: "model", Name: id}
	for _, m := range historycheck.Names() {
		if m.ID == id {
			return id, nil
		}
		unknown.Known = append(unknown.Known, m.ID)
	}
	if id == "" {
		return "", fmt.Errorf("the file names no model: want --model with one of %s", strings.Join(unknown.Known, ", "))
	}
	return "", unknown
}

// printUnread prints the result for a history whose reading was stopped.
func (a *app) printUnread(path, model string, stopped readingStopped, wall time.Duration) {
	a.exitWith(checkers.Unknown)
	if a.json() {
		a.print(checkObject{
			File: path, Model: model, Verdict: checkers.Unknown, Violations: []checkers.Violation{},
			Undecided: []string{}, Reason: stopped.reason, WallSeconds: wall.Seconds(),
		})
		return
	}
	fmt.Fprintf(a.out, "%s: %s\n\n%s, in %s\n", path, a.paint.Verdict(checkers.Unknown), stopped.reason, printer.Duration(wall))
}
