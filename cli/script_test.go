package cli

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/dev/scripttest"
	"seedbed.example/scenarios/builtin"
)

const storedRepros = "../internal/search/explore/testdata/repros"

func TestMain(m *testing.M) {
	garbage.CollectRarely() // as a hunt does
	testscript.Main(m, map[string]func(){
		"seedbed": func() { Main(builtin.All()...) },
		"depot":   func() { Main(depotScenarios()...) },
	})
}

// TestQuickScripts runs the scripts in testdata/script, which run the command and check its
// output. $REPROS is a directory with a shrunk run for each mistake, and $CHECKOUT the root of the module.
func TestQuickScripts(t *testing.T) { runScripts(t, "testdata/script") }

// TestScriptsWithOwnScenario runs the command with a scenario that is very different
// from the built-in ones.
func TestScriptsWithOwnScenario(t *testing.T) { runScripts(t, "testdata/depot") }

func runScripts(t *testing.T, directory string) {
	repros, err := filepath.Abs(storedRepros)
	if err != nil {
		t.Fatal(err)
	}
	checkout, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	scripttest.Run(t, scripts(t, directory), "REPROS="+repros, "CHECKOUT="+checkout)
}

// scripts lists the scripts in a directory; with -short, only the hunt.
func scripts(t *testing.T, directory string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(directory, "*.txt"))
	if err != nil {
		t.Fatal(err)
	}
	if hunt := filepath.Join(directory, "hunt.txt"); testing.Short() && slices.Contains(files, hunt) {
		return []string{hunt}
	}
	return files
}
