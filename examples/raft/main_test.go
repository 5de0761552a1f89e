package main

import (
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/printer"
)

// The example starts its own executable to repeat a seed, and here that is the test.
func TestMain(m *testing.M) {
	if os.Getenv(seedVariable) != "" {
		main()
		return
	}
	m.Run()
}

func TestAnyOtherResultIsAnError(t *testing.T) {
	short := onCluster("")
	short.Parameters["operations"] = "5"
	short.Parameters["span"] = "100ms"
	_, holds := findFailure(t.Context(), short, t.TempDir())
	_, otherViolation := findFailure(t.Context(), onCluster("raft.noUpToDateCheck"), t.TempDir())
	for want, err := range map[string]error{
		"none of 200 runs has failed": holds,
		"want one of linearizability": otherViolation,
		"violated, want holds":        showHolds(t.Context(), printer.Printer{Out: io.Discard}, onCluster(mistake)),
		"got no violation":            repeat(t.Context(), io.Discard, 0), // this seed holds even with the mistake
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
}

// A newcomer waits until all of these are compiled.
func TestItImportsOnlyWhatItNeeds(t *testing.T) {
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", ".")
	list.Env = append(os.Environ(), "CGO_ENABLED=1") // as on a computer with a C compiler
	list.Stderr = os.Stderr
	output, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	imported := strings.Fields(strings.ReplaceAll(string(output), module.Path+"/", ""))
	if !slices.Contains(imported, "protocols/raft") {
		t.Fatalf("the list lacks protocols/raft: %v", imported)
	}

	// Packages net and os/user use cgo.
	heavy := regexp.MustCompile(`^(cli|simtest|scenarios/builtin|protocols/.*|net|net/http|os/user|runtime/cgo|go/.*|text/template)$`)
	ofRaft := regexp.MustCompile(`^protocols/(raft|raft/kv|encoding|mistake|replog|rpc|tally|values|wal|backoff|internal/batch)$`)
	for _, path := range imported {
		if heavy.MatchString(path) && !ofRaft.MatchString(path) {
			t.Errorf("the example depends on %s", path)
		}
	}
}
