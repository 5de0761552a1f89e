//go:build linux

package outside

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// withLargeDependencies are the examples that take minutes to compile.
var withLargeDependencies = []string{"etcd", "postgres", "redis", "standins"}

// Each example passes its tests as a module of the reader's own, which has another path and none of the files around
// it. Only the test of logstore fails: it must find its bug.
func TestCopiedExamples(t *testing.T) {
	examples, err := filepath.Glob(filepath.Join(clone(), "examples", "*"))
	if err != nil || len(examples) == 0 {
		t.Fatalf("no examples: %v", err)
	}
	for _, example := range examples {
		name := filepath.Base(example)
		if name == "service" { // TestServiceGuide finds the bug in a copy
			continue
		}
		if testing.Short() && slices.Contains(withLargeDependencies, name) {
			continue
		}
		if name == "raft" { // the rest imports internal packages
			example = filepath.Join(example, "command")
		}
		t.Run(name, func(t *testing.T) {
			dir, module := emptyDirectory(t), "example.com/"+name
			if err := os.CopyFS(dir, os.DirFS(example)); err != nil {
				t.Fatal(err)
			}
			run(t, dir, "[ -f go.mod ] || go mod init "+module+`
				go mod edit -module `+module+` -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed
				go mod tidy`, 0)
			test := "go test -count=1 -short ./..."
			if slices.Contains(withLargeDependencies, name) {
				// This is the build that the other checks make of those. Plain go test would compile them twice more.
				test = "CGO_ENABLED=0 go tool simtest -count=1 -short ./..."
			}
			switch passes := "ok  \t" + module + "\t"; name {
			case "logstore": // the seeds of -short are too few
				run(t, dir, "go test", 1, "log corrupt", "Run again: .* "+module)
			case "etcd": // a run takes up to a second, and the faults of seed 0 leave nothing to examine
				run(t, dir, "SEEDBED_SEEDS=3 "+test+" -v -run TestCluster", 0, "3 seeds hold", passes)
			case "mystore": // its test has the tag long
				run(t, dir, "go run . hunt mystore", 1, "mystore: violated", "linearizability: ")
			case "raft":
				run(t, dir, "go run . hunt raft --seeds 3", 0, "raft: holds")
			case "standins":
				run(t, dir, test, 0, "ok  \t"+module+"/kafka", "!no tests to run")
			default:
				run(t, dir, test, 0, passes, "!no tests to run")
			}
		})
	}
}
