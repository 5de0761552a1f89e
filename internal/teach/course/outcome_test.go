package course_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/teach/course"
)

func TestNoReportIsEmpty(t *testing.T) {
	const second = "=== RUN   TestWorlds\n=== RUN   TestWorlds/calm\n=== RUN   TestWorlds/lost_messages\n"
	for _, test := range []struct{ output, failed, report string }{
		{second + "    worlds_test.go:9: seed 3 failed (run 4), and holds when it runs again\n--- FAIL: TestWorlds (1s)\n",
			"lost messages", "holds when it runs again"},
		{second + "exit status 1\nFAIL\tc\t1s\n", "lost messages", "ended without a report"},
		{second + "fatal error: stack overflow\n" + strings.Repeat("f()\n", 500), "lost messages", "stack overflow"},
		{"# c\n./a.go:3:1: undefined: x\nFAIL\tc [build failed]\nFAIL\n", "the build", "a.go:3:1: undefined: x"},
		{second + "    worlds_test.go:9: unknown: no operation of a client was ever answered, so nothing was tested\n",
			"lost messages", "No request of a client was ever answered."},
		{"panic: in init\n", "the start of the test", "panic: in init"},
		{second + "    worlds_test.go:9: seed 3 failed (run 4)\n        No fault is needed: it fails on a healthy network.\n" +
			"        Shrunk from 2 faults and 9 operations to 0 and 2, in 80 runs.\n",
			"lost messages", "No loss or crash is needed"},
	} {
		o := course.ReadOutcome(test.output, testverdict.Result{Failed: true})
		if o.Verdict != checkers.Violated || o.Failed != test.failed || !strings.Contains(o.Report, test.report) ||
			strings.Count(o.Report, "\n") > 70 {
			t.Errorf("%+v, want %q and %q", o, test.failed, test.report)
		}
	}
}

func TestReportBeginsWithTheReason(t *testing.T) {
	const output = "=== RUN   TestWorlds\n=== RUN   TestWorlds/calm\n" +
		"    worlds_test.go:8: checked: 1 read\n    worlds_test.go:8: not tested: crashes\n" +
		"    triage.go:33: seed 3 failed (run 4), and is being shrunk; the smallest run so far is always saved\n" +
		"            outage: at first\n            To repeat it: SEEDBED_SEED=3 go test\n" +
		"    searchlog.go:20: shrinking: 30 steps left\n" +
		"    worlds_test.go:9: seed 3 failed (run 4)\n            outage: why\n"
	o := course.ReadOutcome(output, testverdict.Result{Failed: true})
	if o.Report != "outage: why" {
		t.Errorf("got %q", o.Report)
	}
}

func TestSummaryQuotesOnlyTheNamesOfWorlds(t *testing.T) {
	const second = "=== RUN   TestWorlds/calm\n=== RUN   TestWorlds/lost_messages\n    worlds_test.go:9: why\n"
	for output, want := range map[string]string{
		second:                     "passes in the world \"calm\"\nFAILS in the world \"lost messages\"",
		"FAIL\tc [build failed]\n": "FAILS: the build",
	} {
		o := course.ReadOutcome(output, testverdict.Result{Failed: true})
		got := strings.Join(o.Summary(), "\n")
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestReportHasNoAdviceAboutTheSetup(t *testing.T) {
	const output = "=== RUN   TestWorlds/calm\n" +
		"    worlds_test.go:9: no fault occurred. Make Setup.Span longer\n        Or list it in Setup.MayExit.\n"
	o := course.ReadOutcome(output, testverdict.Result{Failed: true})
	if o.Report != "no fault occurred." {
		t.Errorf("got %q", o.Report)
	}
}

func TestOnlyPackageVariablesThatChangeAreRefused(t *testing.T) {
	for code, refused := range map[string]bool{
		"var v = 3 * time.Second; func f() float64 { return v.Seconds() }":       false,
		`var v = errors.New("no"); func f() error { _ = v.Error(); return v }`:   false,
		"var v = []int{1}; func f() { for range v { _ = v[0] + len(v) } }":       false,
		"var v = map[int]int{}; func init() { v[1] = 1 }; func f() { _ = v[1] }": false,
		"var v int; func f(v int) { v++ }":                                       false,
		"var v struct{ n [2]int }; func f() { v.n[1]++ }":                        true,
		"var v int; func f() *int { return &v }":                                 true,
		"var v = map[int]int{}; func f() { delete(v, 1) }":                       true,
		"var v = [][]int{{1}}; func f() []int { return v[0] }":                   true,
		"var v sync.Map; func f() { v.Store(1, 1) }":                             true,
		"var v = g(); func g() func() { return nil }; func f() { v() }":          true,

		"var v = []int{1}; func g(t []int) int { return t[0] }; func f() { g(v) }":                               false,
		"var v = []time.Duration{1}; func g(t []time.Duration) time.Duration { return t[0] }; func f() { g(v) }": false,
		"var v = []int{1}; func g(t []int) { t = t[1:]; g(t) }; func f() { w := v; g(w) }":                       false,
		"var v = []int{1}; func g[T any](t []T) T { return t[0] }; func f() { g(v) }":                            false,
		"type T []int; var v = T{1}; func (t T) at() int { return t[0] }; func f() { v.at() }":                   false,
		"var v = [][]int{{1}}; func f() { for _, row := range v { _ = row[0] } }":                                false,
		"var v = []int{1}; func f() []int { return append([]int{}, v...) }":                                      false,
		"var v error = errors.New(`no`); func f() error { return v }":                                            false,
		"var v = []any{1, 2}; func f() any { return v[0] }":                                                      false,
		"var v = map[int]func(){1: func() {}}; func f() { v[1]() }":                                              false,
		"var v = []int{1}; func g(t []int) { h(t) }; func h(t []int) { t[0]++ }; func f() { g(v) }":              true,
		"var v = []int{1}; func g(t []int) (r []int) { r = t; return }; func f() { g(v)[0]++ }":                  true,
		"type T struct{ n int }; var v T; func (t *T) up() { t.n++ }; func f() { v.up() }":                       true,
		"var v any = map[int]int{}; func f() { v.(map[int]int)[1]++ }":                                           true,
		"var v any; func init() { v = new(int) }; func f() { w := v; *w.(*int)++ }":                              true,
		"var v = struct{ a any }{map[int]int{}}; func f() any { return v.a }":                                    true,
		"var v = &sync.Map{}; func f() { w := v; w.Store(1, 1) }":                                                true,
		"var v = g(); func g() func() { return nil }; func f() { w := v; w() }":                                  true,
		"var v = []map[int]int{{}}; func f() { for _, m := range v { m[1]++ } }":                                 true,
		"var v [1]int; func f() { w := v[:]; w[0]++ }":                                                           true,
	} {
		dir := t.TempDir()
		code = `package disk; import ("errors"; "sync"; "time"); ` + code
		if err := os.WriteFile(filepath.Join(dir, "a.go"), []byte(code), 0o666); err != nil {
			t.Fatal(err)
		}
		if broken, _, err := (course.Lesson{ID: "disk"}).Inspect(dir); err != nil || (len(broken) > 0) != refused {
			t.Errorf("%s: %q, %v", code, broken, err)
		}
	}
}

func TestTheRulesCoverTheLearnersOwnPackages(t *testing.T) {
	for _, test := range []struct{ own, use, want string }{
		{"var T = []int{1}; func At(t []int) int { return t[0] }", "_ = own.At(own.T)", ""},
		{"var n int; func Up() { n++ }", "own.Up()", "own.go:1: the package variable n"},
		{"var N int", "own.N++", "a.go:1: the package variable N"},
		{`import "time"; func F() { time.Now() }`, "own.F()", "real clock"},
		{`import _ "lessons/disk/own"; func F() {}`, "own.F()", ""},
	} {
		dir := t.TempDir()
		err := os.CopyFS(dir, fstest.MapFS{
			"go.mod":          {Data: []byte("module lessons\n")},
			"disk/a.go":       {Data: []byte(`package disk; import "lessons/disk/own"; func f() { ` + test.use + " }")},
			"disk/own/own.go": {Data: []byte("package own; " + test.own)},
		})
		if err != nil {
			t.Fatal(err)
		}
		broken, _, err := (course.Lesson{ID: "disk"}).Inspect(filepath.Join(dir, "disk"))
		if got := strings.Join(broken, "\n"); err != nil || (got == "") != (test.want == "") ||
			!strings.Contains(got, test.want) {
			t.Errorf("%s: %q, %v, want %q", test.own, got, err, test.want)
		}
	}
}

func TestTheStackOfAnEndlessLoopEndsWithTheLearnersCode(t *testing.T) {
	const (
		begin  = "=== RUN   TestWorlds/calm\nit never ends:\ngoroutine 7 [runnable]:\n"
		own    = "c.Add()\n\t/c/counter.go:41 +0x1"
		worlds = "c.use()\n\t/c/worlds_test.go:68 +0x17\nscenarios.Each()\n\t/s/workload.go:159 +0x88\n"
	)
	if got := course.ReadOutcome(begin+own+"\n"+worlds, testverdict.Result{Failed: true}).Report; got != "it never ends:\n"+own {
		t.Errorf("got %q", got)
	}
	if got := course.ReadOutcome(begin+worlds+worlds, testverdict.Result{Failed: true}).Report; !strings.Contains(got, "goroutine 7") {
		t.Errorf("a stack without the learner's code is cut: %q", got)
	}
}

func TestOutcomeIsUnknownOnlyIfTheSolutionIsNotToBlame(t *testing.T) {
	const output = "=== RUN   TestWorlds/calm\n    worlds_test.go:9: a report\n"
	for why, want := range map[reason.Kind]checkers.Verdict{reason.Undecided: checkers.Unknown, reason.Untested: checkers.Violated} {
		o := course.ReadOutcome(output, testverdict.Result{Failed: true, Verdict: checkers.Unknown, Reason: why})
		if o.Verdict != want || o.Report != "a report" {
			t.Errorf("%s: got %+v, want %s", why, o, want)
		}
	}
}
