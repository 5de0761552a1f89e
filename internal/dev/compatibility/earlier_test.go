//go:build slow

package compatibility_test

import (
	"archive/zip"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	seedbedmodule "seedbed.example/internal/base/module"
	"seedbed.example/internal/dev/compatibility"
)

func TestFilesWithCodeOfEarlierReleasesOpen(t *testing.T) {
	latest := latestRelease(t)
	openAll(t, buildingOpeners, func(commit string) bool { return commit != latest })
	for _, e := range examples {
		t.Run(e.dir, e.replayFrozen)
	}
}

// An example is a module with a test whose failures the releases have saved. It builds the code of other projects and may
// need their servers. So it is not among the buildingOpeners, which a test with the tag "long" calls too.
type example struct {
	dir, test string
	settings  []string // the variables that turn its bug on
	violation string   // a part of each report
}

var examples = []example{
	{"examples/service", "TestUpgrade", nil, "linearizability"},
	{"examples/postgres", "TestOrders", []string{"BUG=retry"}, "an order is booked twice"},
	{"examples/redis", "TestWrites", []string{"APPENDFSYNC=everysec"}, "linearizability"},
}

// replayFrozen runs the test once, with the repro files of all releases. Each file must show the violation.
func (e example) replayFrozen(t *testing.T) {
	if !hasPrograms {
		return
	}
	module := e.releasedModule(t)
	saved := filepath.Join(module, "testdata", "seedbed", e.test)
	all := compatibility.Unpack(t, root, "")
	var names []string
	for _, file := range frozenFiles(t) {
		commit, below, _ := strings.Cut(file, "/")
		if path.Dir(below) == "repros/"+e.dir {
			name := commit + "-" + path.Base(file) // several releases have saved a file of one name
			write(t, filepath.Join(saved, name), string(read(t, all+"/"+file)))
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		t.Fatalf("no frozen file is in repros/%s", e.dir)
	}

	test := simtestCommand(t, module, "-vet=off", "-count=1", "-timeout=1h", "-run=^"+e.test+"$", ".")
	test.Env = append(test.Env, e.settings...)
	out, _ := run(t, test, 1)
	for _, name := range names {
		_, report, _ := strings.Cut(out, name+" still fails")
		report, _, _ = strings.Cut(report, "still fails") // there the report of the next file begins
		if !strings.Contains(report, e.violation) {
			t.Errorf("%s does not fail with %q:\n%s", name, e.violation, out)
		}
	}
}

// releasedModule returns a directory with the example of the latest release, which requires today's Seedbed. It keeps its
// go.sum, and so notices if Seedbed needs a new module.
func (e example) releasedModule(t *testing.T) string {
	archive := exec.CommandContext(t.Context(), "git", "archive", "--format=zip", compatibility.Latest(t, root)+":"+e.dir)
	archive.Dir = root
	zipped, _ := run(t, archive, 0)
	files, err := zip.NewReader(strings.NewReader(zipped), int64(len(zipped)))
	if err != nil {
		t.Fatal(err)
	}
	module := t.TempDir()
	if err := os.CopyFS(module, files); err != nil {
		t.Fatal(err)
	}

	// The release may have had another module path: see scripts/rename-module.
	modFile := filepath.Join(module, "go.mod")
	formerPath := requiredSeedbed(t, modFile)
	err = filepath.WalkDir(module, func(file string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			write(t, file, strings.ReplaceAll(string(read(t, file)), formerPath, seedbedmodule.Path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	clone, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	run(t, exec.CommandContext(t.Context(), "go", "mod", "edit", "-replace="+seedbedmodule.Path+"="+clone, modFile), 0)
	return module
}

// requiredSeedbed returns the path by which the go.mod of an example knows Seedbed.
func requiredSeedbed(t *testing.T, modFile string) string {
	for line := range strings.Lines(string(read(t, modFile))) {
		replaced, ok := strings.CutSuffix(line, " => ../..\n")
		if ok {
			return strings.TrimPrefix(replaced, "replace ")
		}
	}
	t.Fatalf("%s replaces no module by the clone", modFile)
	return ""
}
