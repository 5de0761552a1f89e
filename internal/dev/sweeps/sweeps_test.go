package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestSweepsAreTheTestsThatDependOnTheTag(t *testing.T) {
	const tests = `package p
		func TestA() { helper() }
		func TestB() { run(store{}) }
		func TestC() { slow := seeds; _ = slow }
		func ExampleD() {}`
	for _, c := range []struct{ other, want string }{
		{"package p", ""},
		{"package p; func TestE() { slow.Or(1, 2) }", "TestE"},
		{"package p; func FuzzE() { scripttest.Run() }", "FuzzE"},
		{"package p; func helper() { inner() }; func inner() { _ = slow.Enabled }", "TestA"},
		{"package p; type store struct{}; func (s *store) Len() int { return slow.Or(1, 2) }", "TestB"},
		{"package p; var seeds = slow.Or(1, 2)", "TestC"},
		{"package p; func TestMain() { slow.DefaultFlag() }", "ExampleD TestA TestB TestC"},
		{"//go:build slow\n\npackage p; func init() { seeds = 100 }", "ExampleD TestA TestB TestC"},
		{"//go:build linux && slow\n\npackage p; func TestE() {}", "TestE"},
		{"//go:build linux && (long || slow)\n\npackage p; func TestE() {}", ""},
	} {
		got, err := sweepsOf(fstest.MapFS{"a_test.go": {Data: []byte(tests)}, "b_test.go": {Data: []byte(c.other)}})
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("with %q: got %q and the error %v, want %q", c.other, got, err, c.want)
		}
	}
}
