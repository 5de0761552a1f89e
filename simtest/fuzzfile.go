package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/triage"
)

// fuzzFiles returns the inputs that the go command has saved for a fuzz test.
func fuzzFiles(test string) []string {
	dir := filepath.Join("testdata", "fuzz", test)
	entries, _ := os.ReadDir(dir) // there is none before the first failure
	var files []string
	for _, e := range entries {
		files = append(files, filepath.Join(dir, e.Name()))
	}
	return files
}

// reportFuzzed gives the input with which fuzzing has failed the report of any other failure. The process that has found
// it could not: the go command ends one that takes more than a few seconds for an input, and drops what it logs with f.
func (p *property) reportFuzzed(f *testing.F, before []string) {
	f.Helper()
	files := slices.DeleteFunc(fuzzFiles(p.test), func(file string) bool { return slices.Contains(before, file) })
	if len(files) == 0 { // so it is one of the inputs that were there at the start
		files = before
		for i, input := range seedCorpus() {
			if p.reportInput(f, fmt.Sprint("seed#", i), input) {
				return
			}
		}
	}
	for _, file := range files {
		input, err := readFuzzInput(file)
		if err != nil {
			f.Fatal(err)
		}
		if p.reportInput(f, filepath.Base(file), input) {
			return
		}
	}
}

// reportInput runs an input, and reports whether that has found the failure.
func (p *property) reportInput(f *testing.F, name string, input fuzzInput) bool {
	f.Helper()
	result, err := executor.Run(f.Context(), p.scenario, input.config())
	if err != nil { // the first message has said what is wrong
		return true
	}
	if result.Verdict == checkers.Violated {
		p.fail(f, triage.Failure{Config: withoutBytes(result)}, "this input failed", testCommand(p.test+"/"+name))
	}
	return result.Verdict != checkers.Holds
}

// readFuzzInput reads a file of the go command, which has a header and then a line such as []byte("\x01") for each argument.
func readFuzzInput(file string) (fuzzInput, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return fuzzInput{}, err
	}
	var arguments [][]byte
	for line := range strings.Lines(string(text)) {
		literal, isBytes := strings.CutPrefix(strings.TrimSpace(line), "[]byte(")
		value, err := strconv.Unquote(strings.TrimSuffix(literal, ")"))
		if isBytes && err == nil {
			arguments = append(arguments, []byte(value))
		}
	}
	if len(arguments) != 2 {
		return fuzzInput{}, fmt.Errorf("%s has %d byte strings: want a plan and choices", file, len(arguments))
	}
	return fuzzInput{arguments[0], arguments[1]}, nil
}
