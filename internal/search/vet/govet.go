package vet

import (
	"encoding/json"
	"fmt"
	"go/version"
	"log"
	"os"
	"runtime"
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
	if request == "-V=full" { // which go vet asks once, before it checks any package
		if err := checkGo(os.Getenv("GOVERSION"), runtime.Version()); err != nil {
			fmt.Fprintln(os.Stderr, "seedbed:", err)
			os.Exit(2)
		}
	}
	if strings.HasSuffix(request, "vet.cfg") {
		if err := applyNewerFields(request); err != nil {
			log.Fatal(err)
		}
	}
	unitchecker.Main(Analyzer)
}

// checkGo compares the version of the go command with the one that has built this program, whose type checker can't read
// the standard library of a later release.
func checkGo(used, own string) error {
	if !version.IsValid(own) || version.Compare(version.Lang(used), version.Lang(own)) <= 0 {
		return nil
	}
	return fmt.Errorf("this command was built with %s, and can't check code for %s: install it again with GOTOOLCHAIN=%[2]s", own, used)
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
