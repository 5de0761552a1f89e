package container

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSecondCheckoutsAreShared(t *testing.T) {
	root := tree(t, map[string]string{
		"shop/.git":   "",
		"shop/go.mod": "module shop\ngo 1.26\n",
		"shop/tests/a_test.go": `package tests
			import "seedbed.example/sim"
			var commands = []sim.Command{
				{Dir: "../../worktree/service"}, {Dir: filepath.Join(up, "joined")}, {Dir: up + "/sum"}, {Dir: os.Getenv("OLD")},
				{Dir: "../../missing"}, {Dir: "../../no-module"}, {Dir: "../../damaged"}, {Stdin: "../../unnamed"},
			}
			func init() { previous := "ROOT/assigned"; commands[0].Dir = previous }`,
		"shop/tests/b_test.go": `package tests; const up = "../.."`,
		"shop/other/a_test.go": `package other; var _ = exec.Cmd{Dir: "../../unnamed"}`,

		"worktree/.git":           "",
		"worktree/service/go.mod": "module shop\nreplace library => ../../library\n",
		"library/go.mod":          "module library\n",
		"joined/go.mod":           "module shop\n",
		"sum/go.mod":              "module shop\n",
		"assigned/go.mod":         "module shop\n",
		"damaged/go.mod":          "nonsense\n",
		"unnamed/go.mod":          "module shop\n",
		"no-module/key":           "",
		"given/data":              "",
	})
	t.Setenv("HOME", root)
	t.Setenv("USERPROFILE", root)
	t.Setenv("XDG_CONFIG_HOME", os.DevNull) // or the telemetry of the go command may write there after the test
	t.Setenv("GOWORK", "off")
	t.Chdir(filepath.Join(root, "shop"))
	o, _, err := takeFlags([]string{"-container-dir", "../given"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	flags := strings.Join(o.flags(), " ")
	if flags != "-container -container-dir "+filepath.ToSlash(root)+"/given" {
		t.Errorf("a failure would be repeated with %s", flags)
	}

	p, err := readProject(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := p.addCheckouts(t.Context(), o.dirs, nil); err != nil {
		t.Fatal(err)
	}
	got := strings.ReplaceAll(strings.Join(p.mounts.outermost(), " "), placeOf(filepath.ToSlash(root))+"/", "")
	const want = "assigned damaged given joined library shop sum worktree"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
