//go:build linux && (long || slow)

package schedules

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestSearchDrawsPoolsAndPorts(t *testing.T) {
	const dropped = `pools_test.go:\d+: if pool.Get\(\) == nil {\n +here the sync.Pool has dropped its items[^\n]*`
	const listens = `ports_test.go:\d+: l, err := net.Listen[^\n]*\n +here the socket gets `
	const same = `the same port as an earlier one[^\n]*`
	const second = `\n +called from ports_test.go:\d+: if _, second := [^\n]*`
	failures := map[string]string{ // each has only these choices
		"TestPoolKeepsItsItem":            dropped,
		"TestPoolKeepsItsItemInOwnBubble": dropped,
		"TestPoolAfterOutput":             dropped + `\n +called from pools_test.go:\d+: TestPoolKeepsItsItem\(t\)`,
		"TestPoolIsAStack":                `pools_test.go:\d+: item := pool.Get\(\)\n +here the sync.Pool returns another item[^\n]*`,
		"TestPoolAndOrder":                `([^\n]*\n[^\n]*(waits until|runs only)[^\n]*\n?)+`,
		"TestPortIsNew":                   listens + same + second,
		"TestPortsAscend":                 listens + `a lower port[^\n]*` + second,
		"TestClosedServerRefuses":         `ports_test.go:\d+: other := httptest.NewServer[^\n]*\n[^\n]*` + same,
		"TestUDPClientLeavesThePort":      `ports_test.go:\d+: client, err := net.Dial[^\n]*\n[^\n]*` + same,
	}
	b := build(t, "drawn")
	b.Args = []string{"-test.run=Pool|Port|Server|Correct"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 300})
	for name, want := range failures {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("got %+v, want a failure", tests[name])
			continue
		}
		got := conditions(f)
		if !regexp.MustCompile(`choices:\n` + want + `$`).MatchString(got) {
			t.Errorf("%s: want the choices %q, got:\n%s", name, want, got)
		}
		if output, failed := runWith(t, b, name, f.Schedule); !failed {
			t.Errorf("%s passes with its schedule:\n%s%s", name, f.Schedule.Format(), output)
		}
	}
	for name, test := range tests {
		if failures[name] == "" && (test.Failure != nil || test.Runs != 300) {
			t.Errorf("got %+v, want 300 runs without a failure", test)
		}
	}
}

func TestOutputKeepsTheChoicesOfPools(t *testing.T) {
	const name = "TestPoolAfterOutput"
	b := build(t, "drawn")
	b.Args = []string{"-test.run=" + name}
	f := searchAll(t, &Search{Binary: b, Seeds: 300})[name].Failure
	if f == nil {
		t.Fatal("no failure")
	}
	output := verboseRun(t, b, name, f.Schedule.Format())
	if !regexp.MustCompile(`(?s)pooled\n.*the item is gone`).MatchString(output) {
		t.Errorf("want the failure after the output, got:\n%s", output)
	}
}

// verboseRun returns the output of a test with -v and the text of a schedule.
func verboseRun(t *testing.T, b *Binary, test, schedule string) string {
	path := filepath.Join(t.TempDir(), "a.schedule")
	if err := os.WriteFile(path, []byte(schedule), 0o666); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), b.Path, "-test.run=^"+test+"$", "-test.v")
	cmd.Env = append(os.Environ(), "SEEDBED_SCHEDULE="+path)
	output, _ := cmd.CombinedOutput() // it has the verdict
	return string(output)
}

func TestSeedOfAScheduleOrdersASyncMap(t *testing.T) {
	b := build(t, "drawn")
	verdicts := make(map[bool]bool)
	for seed := range 12 {
		schedule := fmt.Sprintf("version %d\nseed %d\nprocess 2026-12-26T12:00:00Z\nend\n", version, seed)
		output := verboseRun(t, b, "TestSyncMapOfInit", schedule)
		verdicts[strings.Contains(output, "--- PASS")] = true
	}
	if len(verdicts) != 2 {
		t.Errorf("all seeds have the verdict %v, want both orders", verdicts)
	}
}

// markedLines returns the places in the tests of maps that a report on one of them must name.
func markedLines(t *testing.T, test string) (places []string) {
	source, err := os.ReadFile("testdata/drawn/maps_test.go")
	if err != nil {
		t.Fatal(err)
	}
	for i, line := range strings.Split(string(source), "\n") {
		if strings.HasSuffix(line, "// for "+test) {
			places = append(places, fmt.Sprintf("maps_test.go:%d", i+1))
		}
	}
	return places
}

func TestReportNamesTheIterationsThatMatter(t *testing.T) {
	names := strings.Fields("TestRange TestKeys TestReflection TestSyncMap TestSyncMapOfInit TestLargeMap " +
		"TestStringInGoroutine TestNeedsTwoOrders TestEitherOrderSuffices TestNumberBesideMap TestOrderBesideMap")
	b := build(t, "drawn")
	b.Args = []string{"-test.run=^(" + strings.Join(names, "|") + ")$"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 1000})
	for _, name := range names {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("got %+v, want a failure", tests[name])
			continue
		}
		var places []string
		for _, text := range f.Iterations {
			place, _, _ := strings.Cut(text, ": ")
			places = append(places, place)
		}
		want := markedLines(t, name)
		if !slices.Equal(places, want) {
			t.Errorf("%s: got %q, want the lines %q", name, f.Iterations, want)
		}
	}
}

func TestReportNamesASelectWhoseDefaultFails(t *testing.T) {
	const named = `^selects_test.go:10: select { // the cause\n +here several cases are ready, .* which one the test takes$`
	b := build(t, "drawn")
	b.Args = []string{"-test.run=TestSelect"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 300})
	for name, want := range map[string]string{"TestSelectOfTwo": named, "TestSelectOfThree": named, "TestSelectBesideNumber": "^$"} {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("got %+v, want a failure", tests[name])
		} else if !regexp.MustCompile(want).MatchString(f.Select) {
			t.Errorf("%s: got the select %q, want %q", name, f.Select, want)
		}
	}
}
