package doctor_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
)

// TestMain lets this program make the runs of a planted scenario in another
// process, or behave like tests that are examined.
func TestMain(m *testing.M) {
	if what := os.Getenv("DOCTOR_TEST_PRETEND"); what != "" {
		os.Exit(pretend(what))
	}
	name := os.Getenv("DOCTOR_TEST_PLANTED")
	if name == "" {
		os.Exit(m.Run())
	}
	i := slices.IndexFunc(allPlanted, func(p planted) bool { return p.name == name })
	messages := allPlanted[i].wrong
	if os.Getenv("DOCTOR_TEST_CORRECT") != "" {
		messages = allPlanted[i].right
	}
	var b doctor.Batch
	if _, err := fmt.Sscan(os.Getenv("DOCTOR_TEST_BATCH"), &b.From, &b.Seeds, &b.Times, &b.StopClock); err != nil {
		panic(err)
	}
	run := func() {
		if err := b.Run(context.Background(), allPlanted[i].scenario(messages), runner.Config{}, func(l doctor.Line) { fmt.Println(l) }); err != nil {
			panic(err)
		}
	}
	if b.StopClock {
		doctor.WithStoppedClock(run)
	}
	run()
}

// command returns the command that makes runs of a planted scenario in another
// process, of its correct version if correct is set.
func (p planted) command(correct bool) func(context.Context, doctor.Batch) *exec.Cmd {
	return func(ctx context.Context, b doctor.Batch) *exec.Cmd {
		command := exec.CommandContext(ctx, os.Args[0])
		command.Env = append(os.Environ(), "DOCTOR_TEST_PLANTED="+p.name, fmt.Sprint("DOCTOR_TEST_BATCH=", b.From, " ", b.Seeds, " ", b.Times, " ", b.StopClock))
		if correct {
			command.Env = append(command.Env, "DOCTOR_TEST_CORRECT=1")
		}
		return command
	}
}

func examine(t *testing.T, e doctor.Examination) *doctor.Report {
	t.Helper()
	report, err := e.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

func TestProcessThatReportsNoRunsIsAnError(t *testing.T) {
	p := allPlanted[0]
	silent := func(ctx context.Context, _ doctor.Batch) *exec.Cmd { return pretending("nothing")(ctx) }
	_, err := doctor.Examination{Scenario: p.scenario(p.right), Seeds: 2, Command: silent}.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "reported 0 of 2 runs") {
		t.Errorf("got error %v, want one about the missing runs", err)
	}
}

func TestInterruptedExaminationIsUnknown(t *testing.T) {
	p := allPlanted[0]
	ctx, stop := context.WithCancel(t.Context())
	var totals []uint64
	report, err := doctor.Examination{Scenario: p.scenario(p.right), Seeds: 100, Command: p.command(true), Progress: func(done, all uint64) {
		totals = append(totals, all)
		if done == 10 {
			stop()
		}
	}}.Run(ctx)
	if err != nil || !report.Interrupted || report.Seeds != 10 || report.Verdict() != checkers.Unknown || totals[0] != 400 {
		t.Errorf("%+v, %v, progress of %v", report, err, totals)
	}
}

func TestFailingCommandIsAnError(t *testing.T) {
	p := allPlanted[0]
	_, err := doctor.Examination{Scenario: p.scenario(p.right), Seeds: 1, Command: func(ctx context.Context, _ doctor.Batch) *exec.Cmd {
		return exec.CommandContext(ctx, os.Args[0], "-no-such-flag")
	}}.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "no-such-flag") {
		t.Error(err)
	}
}
