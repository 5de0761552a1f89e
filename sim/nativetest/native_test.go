//go:build linux && amd64 && slow

package nativetest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func command(executable string, args ...string) sim.Command {
	return sim.Command{Executable: executable, Args: args}
}

func TestSeedDecidesAllThatAProgramSees(t *testing.T) {
	for name, c := range map[string]sim.Command{
		"C":        command(compile(t, "probe.c"), "surroundings"),
		"static C": command(compile(t, "probe.c", "-static"), "surroundings"),
		"C++":      command(compile(t, "random.cc")),
		"Python":   command("python3", "-c", "import random, time; print(random.random(), time.time(), hash('a'), id([]))"),
		"Node.js":  command("node", "-p", "[Math.random(), Date.now(), crypto.randomUUID()]"),
	} {
		first, again, other := outputOf(t, c, 1), outputOf(t, c, 1), outputOf(t, c, 2)
		if first != again || first == other {
			t.Errorf("%s: got %q and %q for one seed, and %q for another", name, first, again, other)
		}
	}
}

func TestSeedChoosesTheOrderOfThreads(t *testing.T) {
	c := command(compile(t, "probe.c"), "threads")
	orders := make(map[string]bool)
	for seed := range uint64(60) {
		orders[outputOf(t, c, seed)] = true
	}
	if len(orders) != 6 {
		t.Errorf("got the orders %v, want all six", orders)
	}
}

func TestThreadIsPreemptedBetweenCallsThatDoNotBlock(t *testing.T) {
	c := command(compile(t, "probe.c"), "twice")
	for seed := range uint64(100) {
		output := outputOf(t, c, seed)
		if output[0] != output[1] || output[2] != output[3] {
			return
		}
	}
	t.Error("each thread has always made both of its calls at once")
}

func TestProgramSeesItsInstallationButCannotChangeIt(t *testing.T) {
	got := outputOf(t, command(compile(t, "probe.c"), "installation"), 0)
	if want := "0 -1 Read-only file system, -1 Read-only file system, -1 No such file or directory\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMissingCallFails(t *testing.T) {
	got := outputOf(t, command(compile(t, "probe.c"), "missing"), 0)
	if want := "-1 Function not implemented\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestServerIsStoppedKilledAndCrashed(t *testing.T) {
	var output strings.Builder
	c := command(compile(t, "probe.c"), "count")
	c.Stdout = &output
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), RestartAfter: 100 * time.Millisecond})
	defer w.Close()
	id := w.Program("server", c)
	w.At(1*time.Second, func() { w.Stop(id, time.Second); w.Restart(id) })
	w.At(2*time.Second, func() { w.Crash(id); w.Restart(id) })
	w.At(3*time.Second, func() { w.Signal(id, os.Interrupt) })
	w.RunFor(10 * time.Second)
	if want := "start 1\nstopping\nstart 2\nstart 3\nstart 4\nthe fork is still there\n"; output.String() != want {
		t.Errorf("got\n%swant\n%s", &output, want)
	}
	if len(w.Violations()) > 0 {
		t.Error(w.Violations())
	}
}

func TestCrashIsAViolation(t *testing.T) {
	probe := compile(t, "probe.c")
	expect(t, mustRun(t, client(command(probe, "crash")), runner.Config{}), checkers.Violated,
		`panicked: signal: segmentation fault\n  crash\n    probe.c:\d+`)
	expect(t, mustRun(t, client(command(probe, "abort")), runner.Config{}), checkers.Violated,
		`panicked: signal: aborted.*the last words`)
}

func write(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o777); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestWhatCannotBeSimulatedIsUnknown(t *testing.T) {
	probe, dir := compile(t, "probe.c"), t.TempDir()
	self, _ := os.Executable()
	library := compile(t, "probe.c", "-shared", "-fPIC")
	needsLibrary := compile(t, "probe.c", "-Wl,--no-as-needed", library)
	os.Remove(library)
	for _, test := range []struct {
		sim.Command
		want string
	}{
		{command(probe, "spin"), `program spins: .* without a system call, in spin of probe.c:\d+`},
		{command(probe, "poll"), `program spins: .* a million`},
		{command(probe, "exec"), `starts another program: /bin/true`},
		{command(probe, "system"), `starts another program, with posix_spawn or system`},
		{command(probe, "pointer"), `a pointer to memory that is not mapped`},
		{command(needsLibrary), `can't be loaded: .*cannot open shared object file`},
		{command(write(t, dir+"/log.py", "open(__file__ + '.log', 'w')")), `lacks: openat that changes \S+/log.py.log`},
		{command("python3", dir+"/log.py"), `has looked for \S+/log.py, which is not among the files`},
		{command(compile(t, "probe.c", "-fsanitize=address")), `it has a sanitizer`},
		{command(self), `is a Go binary: name its package`},
		{command(write(t, dir+"/text", "hello")), `neither an executable nor a script`},
		{command(write(t, dir+"/empty", "")), `neither an executable nor a script`},
		{command(write(t, dir+"/broken", "\x7fELF")), `is no valid executable`},
		{command(write(t, dir+"/other", "#!/usr/bin/env nosuchlanguage\n")), `its interpreter nosuchlanguage is not installed`},
		{command(write(t, dir+"/nested", "#!"+dir+"/other\n")), `is a script too`},
		{command(write(t, dir+"/wrapper", "#!/bin/sh\nexec /bin/true\n")), `starts another program: /bin/true. In place of a shell script`},
	} {
		expect(t, mustRun(t, client(test.Command), runner.Config{}), checkers.Unknown, test.want)
	}
}

func TestMistakesInACommand(t *testing.T) {
	for want, c := range map[string]sim.Command{
		"nosuchprogram is not in the PATH": command("nosuchprogram"),
		"no such file or directory":        command("./nosuchprogram"),
		"is no regular file":               command("./testdata"),
		"leave out Package":                {Executable: "true", Package: "./testdata/cgo"},
		`want "0", "1" or nothing`:         {Package: "./testdata/cgo", CGOEnabled: "yes"},
	} {
		_, err := client(c).Run(t.Context(), runner.Config{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestScriptFindsTheModulesOfItsProject(t *testing.T) {
	project := t.TempDir()
	if err := os.Mkdir(project+"/first", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, project+"/package.json", "{}")
	write(t, project+"/shared.js", "exports.word = 'found'")
	write(t, project+"/first/helper.py", "word = 'found'")
	for name, text := range map[string]string{
		"bare.js":    "console.log(require('../shared').word)",
		"windows.py": "\ufeff#!/usr/bin/env python3\r\nimport helper\r\nprint(helper.word)\r\n",
		"split":      "#!/usr/bin/env -S python3 -u\nimport helper\nprint(helper.word)\n",
	} {
		write(t, filepath.Join(project, "first", name), text)
		if got := outputOf(t, sim.Command{Executable: "first/" + name, Dir: project}, 0); got != "found\n" {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestReplaySaysWhichFilesDiffer(t *testing.T) {
	script := write(t, t.TempDir()+"/fails.py", "raise SystemExit(3)")
	s := client(command(script))
	repro := store.NewRepro(mustRun(t, s, runner.Config{}))
	files := fmt.Sprint(repro.Versions.Programs[0].NativeFiles())
	for _, name := range []string{"fails.py@", "python3", "libc.so.6@", "ld-linux-x86-64.so.2@"} {
		if !strings.Contains(files, name) {
			t.Errorf("the repro has %s, want %s among them", files, name)
		}
	}
	for _, want := range [][]string{nil, {"fails.py", "libc.so.6"}} {
		replay, err := replayer.Exact(t.Context(), repro, s, false)
		if err != nil {
			t.Fatal(err)
		}
		if !replay.SameTrace || !replay.SameViolation || !slices.Equal(replay.OtherFiles, want) {
			t.Errorf("got %+v, want the same run and the other files %v", replay, want)
		}
		saved := &repro.Versions.Programs[0]
		saved.Sources, saved.Libraries = "0", strings.Replace(saved.Libraries, "libc.so.6@", "libc.so.6@0", 1)
	}
}

func TestDoctorNamesTheProcessorsRandomNumbers(t *testing.T) {
	report, err := doctor.Examination{Scenario: client(command(compile(t, "probe.c"), "lottery")), Seeds: 1}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	f := report.Finding
	if f == nil || f.Cause != doctor.Processor || !strings.Contains(f.Why, "the native program") {
		t.Errorf("got %v, want the processor as the cause", f)
	}
}
