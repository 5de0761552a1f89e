package cli

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/internal/search/triage"
)

// defaultSeeds is the number of seeds that a hunt runs by default.
const defaultSeeds = 10_000

// maxWorkers is a limit for --workers, far above the cores of any machine.
const maxWorkers = 4096

const (
	workersUsage  = "run `N` seeds in parallel (default: one per core)"
	strategyUsage = "choose the runs with strategy `NAME`; see the list command (default: one seed after another)"
)

func (a *app) huntCommand() *cobra.Command {
	var flags request
	var hunt explore.Hunt
	var length time.Duration
	var repros, corpus, resume, ignore, fleet string
	shrink, cancel := true, false
	c := &cobra.Command{
		Use:   "hunt SCENARIO",
		Short: "run many seeds to find one that fails",
		Long: fmt.Sprintf(`Hunt runs seeds of a scenario on all cores until one fails, or until %d have
held. It shrinks the failing run to the faults and operations that matter and
saves it in a repro file for the replay command. The result does not depend on
the number of cores.

Ctrl-C ends a hunt and prints what it has found.`, defaultSeeds),
		Example: `  seedbed hunt raft --mistake raft.staleLeaderRead --faults network
  seedbed hunt raft --seeds 100000
  seedbed hunt raft --for 10m --faults chaos --keep-going
  seedbed hunt raft --mistake raft.voteNotPersisted --strategy pct
  seedbed hunt raft --strategy exhaustive --depth 1
  seedbed hunt lsm --strategy sweep
  seedbed hunt raft --corpus repros
  seedbed hunt raft --seeds 1e9 --fleet nats://localhost:4222`,
		Args: one("a scenario", "seedbed hunt raft"),
		RunE: func(c *cobra.Command, args []string) error {
			scenario, config, err := flags.resolve(a, args[0])
			if err != nil {
				return err
			}
			hunt.Scenario, hunt.Config = scenario, config
			hunt.Process = workerProcess(scenario)
			if hunt.Strategy == "sweep" && !c.Flags().Changed("seeds") {
				hunt.Seeds = math.MaxUint64 // it ends by itself
			}
			if ignore != "" {
				if hunt.Ignore, err = regexp.Compile(ignore); err != nil {
					return fmt.Errorf("--ignore: %w", err)
				}
			}
			if err := checkHunt(c, hunt, length); err != nil {
				return err
			}
			if corpus != "" {
				if hunt.Corpus, err = replayer.OpenCorpus(corpus, scenario); err != nil {
					return err
				}
			}
			ctx, stop := huntContext(c, length, &hunt)
			defer stop()
			if resume != "" {
				hunt.KeepGoing, repros = true, resume
			}
			hunt.KeepGoing = hunt.KeepGoing || fleet != ""
			if cancel {
				return a.cancelHunt(c.Context(), hunt, fleet)
			}
			keeper := triage.Keeper{Scenario: hunt.Scenario, Path: triage.In(repros)}
			if hunt.KeepGoing && fleet == "" && resume == "" { // the others store their failures
				hunt.Progress = func(r *explore.Report) {
					if r.Strategy == "replay" { // these have their files, and a report of their own
						return
					}
					for _, f := range keeper.Unseen(r.Failures) {
						keeper.Save(ctx, f)
					}
				}
			}
			report, findings, err := a.hunt(ctx, hunt, length, resume, fleet)
			if report == nil {
				return err
			}
			if domain, ok := unusedDomain(hunt.Domains, report); ok {
				return fmt.Errorf("--domains %s: no run makes a choice in this domain; common ones are %s",
					domain, strings.Join(strategy.DefaultDomains, ", "))
			}
			var found *firstFailure
			var unwritten error
			if fleet != "" {
				found, unwritten = a.firstFinding(c.Context(), report, hunt, findings, repros)
			} else {
				how := triage.Triage{Shrink: hunt.Shrink(), Unshrunk: !shrink, Path: triage.In(repros)}
				found, unwritten = a.saveFirst(c.Context(), report, hunt, how)
			}
			err = errors.Join(err, unwritten)
			if found != nil && hunt.KeepGoing && fleet == "" {
				found.groups, unwritten = a.groupFailures(c.Context(), report, hunt, shrink, repros)
				err = errors.Join(err, unwritten)
			}
			if err == nil && c.Context().Err() == nil {
				keeper.ReplaceAll()
			}
			a.exitWith(report.Verdict())
			if a.json() {
				object := newHuntObject(report, hunt.Corpus, found)
				object.Error, object.Findings = errorText(err), findings
				a.print(object)
			} else {
				a.printCorpus(hunt.Corpus)
				a.printHunt(report, found, config, flags.firstFailure(args[0], report, found))
				if len(findings) > 0 {
					fmt.Fprintln(a.out)
					a.printFindings(findings)
				}
			}
			return err
		},
	}
	flags.flags(c)
	hunt.Seeds = defaultSeeds
	c.Flags().Var((*wholeNumber)(&hunt.Seeds), "seeds", "run `N` seeds, such as 1e6")
	c.Flags().DurationVar(&length, "for", 0, "run for a real `DURATION`, such as 10m, instead of a number of seeds")
	c.Flags().Var((*wholeNumber)(&hunt.From), "from", "start with seed `N`")
	c.Flags().IntVar(&hunt.Workers, "workers", 0, workersUsage)
	c.Flags().BoolVar(&hunt.KeepGoing, "keep-going", false, "continue after the first failure, and group the failures")
	c.Flags().BoolVar(&shrink, "shrink", true, "shrink the failing run; --shrink=false saves it as found")
	c.Flags().StringVar(&ignore, "ignore", "", "go on after known failures: those whose lines \"CHECKER: MESSAGE\" match `REGEXP`")
	c.Flags().StringVar(&hunt.Strategy, "strategy", "", strategyUsage)
	c.Flags().IntVar(&hunt.Depth, "depth", 0, "for pct, make `N` changes of priority per run (default 3); for exhaustive, vary up to N choices (default 2); "+
		"for sweep, try N passes of each code location (default 2)")
	c.Flags().StringSliceVar(&hunt.Domains, "domains", nil, "for exhaustive, vary choices in `DOMAINS` (default \""+strings.Join(strategy.DefaultDomains, ",")+"\")")
	c.Flags().StringVar(&corpus, "corpus", "", "first run the repro files in `DIRECTORY`, and hunt only if none of them fails")
	c.Flags().StringVar(&resume, "resume", "", "keep the state of the hunt in `DIRECTORY` and continue from there next time; implies --keep-going")
	c.Flags().StringVar(&repros, "repros", "repros", "write repro files to `DIRECTORY`")
	c.Flags().StringVar(&fleet, "fleet", "", "let other machines make the runs: those that have connected to the NATS server at `ADDRESS`, or to the one in this program if that is \"embedded\"; implies --keep-going")
	c.MarkFlagsMutuallyExclusive("seeds", "for")
	c.Flags().BoolVar(&cancel, "cancel", false, "end the hunt of a fleet that was started with the same flags")
	c.MarkFlagsMutuallyExclusive("resume", "corpus")
	c.MarkFlagsMutuallyExclusive("resume", "repros")
	return c
}

// checkHunt refuses hunts that would run nothing, since those would always hold,
// and flags that would have no effect.
func checkHunt(c *cobra.Command, hunt explore.Hunt, length time.Duration) error {
	switch {
	case hunt.Workers < 0 || hunt.Workers > maxWorkers:
		return fmt.Errorf("--workers %d: want 1 to %d", hunt.Workers, maxWorkers)
	case hunt.Depth < 0 || c.Flags().Changed("depth") && hunt.Depth == 0:
		return fmt.Errorf("--depth %d: want 1 or more", hunt.Depth)
	case hunt.Depth > 0 && !strategy.HasDepth(hunt.Strategy):
		return errors.New("--depth: only valid with --strategy pct, exhaustive or sweep")
	case hunt.Domains != nil && hunt.Strategy != "exhaustive":
		return errors.New("--domains: only valid with --strategy exhaustive")
	case c.Flags().Changed("cancel") && !c.Flags().Changed("fleet"):
		return errors.New("--cancel: only valid with --fleet")
	case c.Flags().Changed("fleet") && (length > 0 || c.Flags().Changed("resume") || c.Flags().Changed("corpus")):
		return errors.New("--fleet: the hunt of a fleet has a number of --seeds, and no --for, --resume or --corpus; it keeps its results")
	case hunt.Seeds == 0:
		return errors.New("--seeds 0: want 1 or more")
	case c.Flags().Changed("for") && length <= 0:
		return fmt.Errorf("--for %v: want a duration above 0, such as 10m", length)
	}
	return nil
}

// unusedDomain returns one of the domains in which an exhaustive hunt found no
// choice to vary: it would always hold.
func unusedDomain(domains []string, r *explore.Report) (domain string, ok bool) {
	for _, f := range r.Figures {
		if slices.Contains(domains, f.Name) && f.Value == 0 && !r.Interrupted && r.Runs > 1 {
			return f.Name, true
		}
	}
	return "", false
}

// huntContext returns a context that ends a hunt with a time limit.
func huntContext(c *cobra.Command, length time.Duration, hunt *explore.Hunt) (context.Context, func()) {
	if !c.Flags().Changed("for") {
		return c.Context(), func() {}
	}
	hunt.Seeds = 0
	_, _ = hunt.Builds(c.Context()) // before the time begins; the hunt reports an error
	return context.WithTimeout(c.Context(), length)
}

// hunt makes the runs of a hunt: with a fleet, in a session or here.
func (a *app) hunt(ctx context.Context, hunt explore.Hunt, length time.Duration, resume, fleet string) (*explore.Report, []findingObject, error) {
	if fleet != "" {
		return a.fleetHunt(ctx, hunt, fleet)
	}
	report, err := a.ownHunt(ctx, hunt, length, resume)
	return report, nil, err
}

// ownHunt hunts on this computer, in a session if resume names one. If that can't be written, it returns an error and
// the report.
func (a *app) ownHunt(ctx context.Context, hunt explore.Hunt, length time.Duration, resume string) (*explore.Report, error) {
	display := a.newDisplay()
	defer display.Clear()
	keep, show := hunt.Progress, showHunt(display, length)
	hunt.Progress = func(r *explore.Report) {
		if keep != nil {
			keep(r)
		}
		show(r)
	}
	if resume != "" {
		session, err := explore.OpenSession(resume, &hunt)
		if err != nil {
			return nil, err
		}
		return session.Run(ctx, hunt)
	}
	return hunt.Run(ctx)
}

// workerProcess returns the command for other processes that run a scenario with machines.
func workerProcess(s *runner.Scenario) func(context.Context) *exec.Cmd {
	return func(ctx context.Context) *exec.Cmd { return executor.Process(ctx, s.ID) }
}

// A firstFailure is the first failure of a hunt.
type firstFailure struct {
	Seed      uint64 `json:"seed"`
	SeedText  string `json:"seedText"` // `seed` as a string
	AfterRuns uint64 `json:"afterRuns"`
	Repro     string `json:"repro"` // path of the file; "" if there is none

	result *runner.Result // the run in the repro file; nil if that is not new
	shrunk *shrunkObject  // nil if the run was not shrunk
	groups *failureGroups // nil if the hunt did not keep going
	fixed  bool           // an earlier session found it, and now the run holds
}

// saveFirst shrinks the first failure, if there is one, and writes its repro file,
// unless the failure comes from one. After an error it returns what it has.
func (a *app) saveFirst(ctx context.Context, report *explore.Report, hunt explore.Hunt, how triage.Triage) (*firstFailure, error) {
	if len(report.Failures) == 0 {
		return nil, nil
	}
	first := report.Failures[0]
	found := &firstFailure{Seed: first.Seed, SeedText: exact(first.Seed), AfterRuns: first.AfterRuns}
	switch {
	case report.Stuck:
		return found, nil // the run does not end, so it cannot be repeated
	case report.Strategy == "replay":
		found.Repro = hunt.Corpus.Entries[first.AfterRuns-1].Path
		return found, nil
	}
	c, shrunk, err := a.triage(ctx, how, report.FirstFailure())
	switch {
	case errors.Is(err, shrinker.ErrNothing):
		found.fixed = true
		return found, nil
	case errors.Is(err, context.Canceled):
		return found, nil // the report has the seed
	case err != nil:
		return found, err
	}
	found.result, found.shrunk, found.Repro = c.Result, shrunk, c.Path
	return found, c.SaveErr
}
