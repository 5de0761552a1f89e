//go:build slow && unix

package simtest

import (
	"path/filepath"
	"strings"
	"testing"
)

const testOfFlaws = `package store

import (
	"os"
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestFlaw(t *testing.T) {
	for _, f := range flaws.All {
		t.Run(f.Name, func(t *testing.T) {
			simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return f.World(w, os.Getenv("FIXED") != "") })
		})
	}
}
`

func TestWrittenTestsOfPublishedFlawsFailUntilTheFix(t *testing.T) {
	m := newUserModule(t)
	m.write("flaws_test.go", testOfFlaws)
	files, _ := filepath.Glob("../examples/flaws/testdata/*.repro.json")
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".repro.json")
		m.write("testdata/seedbed/TestFlaw/"+name+"/saved.repro.json",
			strings.Replace(readText(t, file), "seedbed.example/examples/flaws.TestSearch", "example.com/store.TestFlaw", 1))
	}
	const build = "go test -mod=mod -c -o test"
	m.run(build, true)
	for _, line := range asTestLine.FindAllStringSubmatch(m.run("./test", false), -1) {
		m.run(line[1]+" ./test -test.run "+line[3], true)
	}

	m.run(build, true)
	const newTests = " ./test -test.v -test.run '^TestFlaw[A-Z]'"
	fail := strings.Count(m.run(newTests, false), "\n--- FAIL")
	pass := strings.Count(m.run("FIXED=1"+newTests, true), "\n--- PASS")
	if len(files) == 0 || fail != len(files) || pass != len(files) {
		t.Errorf("of %d flaws, %d have a test that fails, and %d pass with their fix", len(files), fail, pass)
	}
}
