package cli

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

const fleetExample = "nats://localhost:4222"

// fleetHunt has the machines of a fleet make the runs of a hunt. This program does so too if workers is not 0, or if it
// has the server.
func (a *app) fleetHunt(ctx context.Context, hunt explore.Hunt, address string) (*explore.Report, []findingObject, error) {
	broken := hunt.BrokenSetup(ctx)
	if broken != nil {
		return broken, nil, nil
	}
	display := a.newDisplay()
	defer display.Clear()
	show := showHunt(display, 0)
	announce := a.announceIdle()
	hunt.Progress = func(r *explore.Report) {
		announce(r.Idle)
		show(r)
	}
	fleet, err := explore.ConnectFleet(ctx, address)
	if err != nil {
		return nil, nil, err
	}
	defer fleet.Close()
	var worker *explore.Worker
	embedded := fleet.Address() != address
	if embedded {
		fmt.Fprintf(a.err, "Other computers can take part: %s work %s\n", self(), quote(fleet.Address()))
	}
	if embedded || hunt.Workers > 0 {
		worker = a.worker(hunt.Workers, func(string, ...any) {})
	} else {
		fmt.Fprintf(a.err, "The runs are made by those who have started %s work ADDRESS, with this program and the same address.\n", self())
	}
	report, err := fleet.Run(ctx, hunt, worker)
	if report == nil {
		return nil, nil, err
	}
	if err == nil && report.Runs < report.Wanted {
		next := "The other machines go on. The same command continues to watch them."
		if embedded || report.Idle > 0 {
			next = "The same command continues this hunt."
		}
		fmt.Fprintf(a.err, "%s of %s are done. %s\n", prose.Large(report.Runs), runs(report.Wanted), next)
		return report, nil, nil
	}
	findings, unread := fleet.Findings(ctx)
	var here []findingObject
	for _, f := range findings {
		if f.Scenario == report.Scenario && f.Mistake == report.Mistake {
			here = append(here, newFindingObject(f))
		}
	}
	return report, here, errors.Join(err, unread)
}

// announceIdle returns a function that says that a hunt has no workers: after a few seconds, and then each minute.
func (a *app) announceIdle() func(idle time.Duration) {
	const first = 3 * time.Second
	next := first
	return func(idle time.Duration) {
		switch {
		case idle == 0:
			next = first
		case idle >= next:
			next = idle.Truncate(time.Minute) + time.Minute
			fmt.Fprintf(a.err, "This hunt has had no worker for %v. It waits for one that runs the same program "+
				"file and is not busy with another hunt: start %s work ADDRESS, or add --workers 1.\n",
				idle.Truncate(time.Second), self())
		}
	}
}

// firstFinding returns the first failure as the workers have shrunk it, or one of the same property, and writes its repro
// file. While they have not, it only returns the seed.
func (a *app) firstFinding(ctx context.Context, report *explore.Report, hunt explore.Hunt, findings []findingObject, dir string) (*firstFailure, error) {
	if len(report.Failures) == 0 {
		return nil, nil
	}
	first := &report.Failures[0]
	found := &firstFailure{Seed: first.Seed, SeedText: exact(first.Seed), AfterRuns: first.AfterRuns}
	shown := findingOf(first, findings)
	if shown == nil {
		return found, nil
	}
	repro, err := store.ReadRepro(strings.NewReader(shown.Repro))
	if err != nil {
		return found, err
	}
	replay, err := replayer.Exact(ctx, repro, hunt.Scenario, false)
	if err != nil || !replay.SameViolation { // another program has found it
		return found, err
	}
	found.result = replay.Result
	found.Repro, err = triage.Save(found.result, triage.In(dir))
	return found, err
}

// findingOf returns the finding of a failure. If this failure was not shrunk, that is another one of the same property. A
// finding that is fixed shows nothing.
func findingOf(failure *store.Failure, findings []findingObject) (of *store.Finding) {
	v := &failure.Violations[0]
	for i := range findings {
		f := &findings[i].Finding
		same := f.Checker == v.Checker && f.Kind == v.Kind && f.Status() != "fixed"
		if same && (of == nil || slices.Contains(f.Seeds, failure.Seed)) {
			of = f
		}
	}
	return of
}

func (a *app) cancelHunt(ctx context.Context, hunt explore.Hunt, address string) error {
	fleet, err := explore.ConnectFleet(ctx, address)
	if err != nil {
		return err
	}
	defer fleet.Close()
	if err := fleet.Cancel(ctx, hunt); err != nil {
		return err
	}
	fmt.Fprintln(a.err, "canceled")
	return nil
}

func (a *app) worker(workers int, log func(string, ...any)) *explore.Worker {
	return &explore.Worker{
		Scenarios: a.scenarios, Workers: workers, Log: log,
		Process: func(ctx context.Context, scenario string) *exec.Cmd { return executor.Process(ctx, scenario) },
	}
}

func (a *app) workCommand() *cobra.Command {
	var workers int
	c := &cobra.Command{
		Use:   "work ADDRESS",
		Short: "make runs for the hunts of a fleet, until Ctrl-C",
		Long: `Work connects to the NATS server of a fleet and makes runs for the hunts that others
start with --fleet. It must be the same program as theirs, copied to this machine.
With Ctrl-C it gives back what it is doing. It ends when the server has been away
for 3 minutes, or an embedded one for 30 seconds.`,
		Example: "  seedbed work " + fleetExample,
		Args:    one("the address of a NATS server", "seedbed work "+fleetExample),
		RunE: func(c *cobra.Command, args []string) error {
			if workers < 0 || workers > maxWorkers {
				return fmt.Errorf("--workers %d: want 1 to %d", workers, maxWorkers)
			}
			fleet, err := explore.ConnectFleet(c.Context(), args[0])
			if err != nil {
				return err
			}
			defer fleet.Close()
			err = fleet.Work(c.Context(), *a.worker(workers, func(format string, arguments ...any) {
				fmt.Fprintf(a.err, format+"\n", arguments...)
			}))
			if c.Context().Err() != nil { // as intended
				return nil
			}
			return err
		},
	}
	c.Flags().IntVar(&workers, "workers", 0, workersUsage)
	return c
}

// findingObject is a finding as JSON.
type findingObject struct {
	Status string `json:"status"`
	File   string `json:"file,omitempty"` // with its repro, if that was written
	store.Finding
	SeedsText []string `json:"seedsText"` // `seeds` as strings
}

func newFindingObject(f store.Finding) findingObject {
	return findingObject{Status: f.Status(), Finding: f, SeedsText: allExact(f.Seeds)}
}

func (a *app) findingsCommand() *cobra.Command {
	var repros string
	c := &cobra.Command{
		Use:   "findings ADDRESS",
		Short: "list the bugs that a fleet has found",
		Long: `Findings lists the bugs that hunts with --fleet have found, and whether each is new,
known, fixed or back again: a hunt first repeats what earlier ones have found.`,
		Example: fmt.Sprintf("  seedbed findings %s\n  seedbed findings %[1]s --repros repros", fleetExample),
		Args:    one("the address of a NATS server", "seedbed findings "+fleetExample),
		RunE: func(c *cobra.Command, args []string) error {
			if args[0] == "embedded" {
				args[0] = "embedded://127.0.0.1:0" // nobody else is to connect
			}
			fleet, err := explore.ConnectFleet(c.Context(), args[0])
			if err != nil {
				return err
			}
			defer fleet.Close()
			findings, err := fleet.Findings(c.Context())
			if err != nil {
				return err
			}
			objects := []findingObject{}
			var unwritten []error
			for _, f := range findings {
				o := newFindingObject(f)
				if repros != "" {
					o.File, err = saveFinding(&f, repros)
					unwritten = append(unwritten, err)
				}
				objects = append(objects, o)
			}
			if a.json() {
				a.print(map[string]any{"findings": objects})
			} else {
				a.printFindings(objects)
			}
			return errors.Join(unwritten...)
		},
	}
	c.Flags().StringVar(&repros, "repros", "", "write their repro files to `DIRECTORY`")
	return c
}

// saveFinding writes the repro file of a finding and returns its path.
func saveFinding(f *store.Finding, dir string) (string, error) {
	repro, err := store.ReadRepro(strings.NewReader(f.Repro))
	if err != nil {
		return "", err
	}
	return repro.Save(dir)
}

func (a *app) printFindings(findings []findingObject) {
	if len(findings) == 0 {
		fmt.Fprintln(a.out, "No hunt has found a failure.")
		return
	}
	for i := range findings {
		f := &findings[i]
		faults := "without faults"
		if len(f.Families) > 0 {
			faults = "with faults of " + strings.Join(f.Families, " and ")
		}
		message, _, _ := strings.Cut(f.Message, "\n")
		fmt.Fprintf(a.out, "%s  %s: %s, %s: seeds %s\n  %s\n", a.status(f.Status), printer.Title(f.Scenario, f.Mistake), printer.Property(f.Checker, f.Kind), faults, printer.Seeds(f.Seeds), prose.Shorten(message))
		fmt.Fprintf(a.out, "  found %s, tried last %s\n", sighted(f.First), sighted(later(f.Last, f.Held)))
		if _, err := runner.Find(a.scenarios, f.Scenario); f.File != "" && err == nil {
			fmt.Fprintf(a.out, "  %s replay %s --explain\n", self(), quote(f.File))
		} else if f.File != "" {
			fmt.Fprintf(a.out, "  %s: copy it to testdata/seedbed/TEST of the package, and go test runs it first\n", f.File)
		}
	}
}

func (a *app) status(status string) string {
	if status == "fixed" {
		return a.paint.Good.Sprint(status)
	}
	return a.paint.Bad.Sprint(status)
}

func later(a, b store.Sighting) store.Sighting {
	if b.Time.After(a.Time) {
		return b
	}
	return a
}

func sighted(s store.Sighting) string {
	text := s.Time.Local().Format("2006-01-02 15:04")
	if s.Code != "" && s.Code != "(devel)" {
		text += " in " + s.Code
	}
	return text
}
