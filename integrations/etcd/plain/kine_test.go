package plain

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// Concurrent writes of one key are all acknowledged, but not all stored: see integrations/etcd/findings/kine-lost-put.md.
func TestKineLosesPut(t *testing.T) {
	const writers, mostRounds = 8, 2000
	client := connect(t, startKine(t))
	for round := range mostRounds {
		revisions := make([]int64, writers)
		var all sync.WaitGroup
		for i := range writers {
			all.Go(func() {
				if r, err := client.Put(t.Context(), "/key", fmt.Sprint(round, "-", i)); err == nil {
					revisions[i] = r.Header.Revision
				}
			})
		}
		all.Wait()
		if revisions[0] == 0 {
			continue
		}
		// Each write has a revision of its own, at which the key must have its value.
		for i, revision := range revisions[1:] {
			if revision == revisions[0] {
				t.Logf("the writes %d-0 and %d-%d were both acknowledged with the revision %d", round, round, i+1, revision)
				return
			}
		}
	}
	t.Error("no two writes have got the same revision: the bug is fixed, so its page must change")
}

// startKine starts the released binary with its store in memory, and returns its address.
func startKine(t *testing.T) string {
	dir := t.TempDir()
	install := exec.CommandContext(t.Context(), "go", "install", "github.com/k3s-io/kine@v0.17.6")
	install.Env = append(os.Environ(), "GOBIN="+dir, "CGO_ENABLED=0")
	if output, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, output)
	}
	address := "unix://" + filepath.Join(dir, "socket")
	kine := exec.CommandContext(t.Context(), filepath.Join(dir, "kine"),
		"--endpoint=memory://", "--listen-address="+address, "--metrics-bind-address=0")
	log, err := kine.StderrPipe()
	if err == nil {
		err = kine.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = kine.Wait() })
	for lines := bufio.NewScanner(log); lines.Scan(); {
		if strings.Contains(lines.Text(), "Kine available at") {
			return address
		}
	}
	t.Fatal("kine has ended before it was available")
	return ""
}
