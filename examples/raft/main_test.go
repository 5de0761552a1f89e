package main

import (
	"os"
	"strings"
	"testing"
)

// The example starts its own executable as the command, and here that is the test.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		main()
	}
	m.Run()
}

func TestTheSeedOfAFailureRepeatsIt(t *testing.T) {
	hunt, err := failure(onCluster("hunt", "--mistake", mistake, "--shrink=false", "--repros", t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	if err := repeat(hunt.FirstFailure.SeedText); err != nil {
		t.Error(err)
	}
}

func TestAnyOtherResultIsAnError(t *testing.T) {
	for _, c := range []struct{ flag, want string }{
		{"--seeds=3", "exit status 0, want 1"},
		{"--mistake=raft.noUpToDateCheck", "want one of linearizability"},
	} {
		_, err := failure(onCluster("hunt", c.flag, "--shrink=false", "--repros", t.TempDir()))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got the error %v, want %q", c.flag, err, c.want)
		}
	}
}
