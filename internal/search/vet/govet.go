package vet

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/unitchecker"
)

// CalledByGo reports whether the arguments of this program are those that go vet
// passes to the program named by its flag -vettool: flags only, or flags and a
// configuration file.
func CalledByGo(arguments []string) bool {
	last := len(arguments) - 1
	if last < 0 || slices.ContainsFunc(arguments[:last], func(a string) bool { return !strings.HasPrefix(a, "-") }) {
		return false
	}
	return arguments[last] == "-V=full" || arguments[last] == "-flags" || strings.HasSuffix(arguments[last], "vet.cfg")
}

// ServeGo answers the request of go vet in the arguments of this program, and
// exits.
func ServeGo() {
	request := os.Args[len(os.Args)-1]
	if strings.HasSuffix(request, "vet.cfg") {
		if err := applyNewerFields(request); err != nil {
			log.Fatal(err)
		}
	}
	unitchecker.Main(Analyzer)
}

// applyNewerFields does what the fields of a request ask for that our oldest version of package unitchecker does not know.
// Recent ones do the same, but requiring one would raise x/tools and x/sys for all users.
func applyNewerFields(request string) error {
	text, err := os.ReadFile(request)
	if err != nil {
		return err
	}
	var config struct {
		Stdout string           // since Go 1.26: the file from which go vet reads and caches the findings
		Module *analysis.Module // since Go 1.27, in place of ModulePath and ModuleVersion
	}
	if err := json.Unmarshal(text, &config); err != nil {
		return fmt.Errorf("%s: %w", request, err)
	}

	if config.Module != nil {
		run := Analyzer.Run
		Analyzer.Run = func(pass *analysis.Pass) (any, error) {
			pass.Module = config.Module
			return run(pass)
		}
	}

	if config.Stdout != "" {
		file, err := os.Create(config.Stdout)
		if err != nil {
			return err
		}
		os.Stdout = file
	}
	return nil
}
