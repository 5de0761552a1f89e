package figure8

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestFigure8FailsWithItsBug(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestFigure8$", "-bug=raft.commitOldTerm").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "node 5 leads term 4 without entry 1, which was committed in term 3") {
		t.Errorf("got %v:\n%s", err, out)
	}
}
