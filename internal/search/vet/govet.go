package vet

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"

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
		if err := redirectOutput(request); err != nil {
			log.Fatal(err)
		}
	}
	unitchecker.Main(Analyzer)
}

// redirectOutput sends the standard output to the file that a request names for it, from which go vet reads and caches
// the findings. Package unitchecker does so itself from v0.39.0 on, but requiring that would raise x/sys for all users.
func redirectOutput(request string) error {
	text, err := os.ReadFile(request)
	if err != nil {
		return err
	}
	var config struct{ Stdout string }
	if err := json.Unmarshal(text, &config); err != nil {
		return fmt.Errorf("%s: %w", request, err)
	}
	if config.Stdout == "" {
		return nil
	}
	file, err := os.Create(config.Stdout)
	if err != nil {
		return err
	}
	os.Stdout = file
	return nil
}
