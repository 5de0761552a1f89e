//go:build linux

package testinputs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The test starts itself as the go command would, and that process starts a worker.
func TestInputsOfAWorkerReachTheLog(t *testing.T) {
	self := func(role string, args ...string) *exec.Cmd {
		cmd := exec.Command(os.Args[0], append(args, "-test.run="+t.Name())...)
		cmd.Env = append(os.Environ(), "TESTINPUTS_ROLE="+role)
		return cmd
	}
	role := os.Getenv("TESTINPUTS_ROLE")
	switch role {
	case "good", "dying":
		worker := self(role + " worker")
		merge := Follow(worker)
		_ = worker.Run()
		merge()
		return
	case "good worker":
		Variables("ONLY_IN_WORKER")
		t.Chdir("..")
		_, _ = os.ReadFile("testinputs/processes.go")
		return
	case "dying worker":
		os.Exit(1)
	}

	logOf := func(role string) string {
		path := filepath.Join(t.TempDir(), "log")
		if output, err := self(role, "-"+logFlag+"="+path).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, output)
		}
		log, _ := os.ReadFile(path)
		return string(log)
	}
	log := logOf("good")
	for _, want := range []string{"getenv ONLY_IN_WORKER\n", "open " + packageDirectory + "/processes.go\n"} {
		if !strings.Contains(log, want) {
			t.Errorf("the log lacks %q:\n%s", want, log)
		}
	}
	log = logOf("dying")
	if log != "" {
		t.Errorf("the result can be cached without the inputs of a worker:\n%s", log)
	}
}
