//go:build long || slow

package main

import (
	"os/exec"
	"strings"
	"testing"
)

func TestTheCommandFindsTheLostWrite(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "run", ".", "hunt", "mystore", "--shrink=false", "--repros", t.TempDir()).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "mystore: violated\n\nlinearizability: ") {
		t.Errorf("got error %v, output:\n%s", err, out)
	}
}
