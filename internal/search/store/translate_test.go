package store

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/internal/search/runspec"
)

const repository = "../../.."

func TestOnlyOldFilesLoseTheKindOfAPanicUnderPackageSync(t *testing.T) {
	dir := compatibility.Unpack(t, repository, "723366e1/repros/integrations/stores")
	frozen, err := os.ReadFile(dir + "/concurrent-tidwall-wal-read.repro.json")
	if err != nil {
		t.Fatal(err)
	}
	today := checkers.Violation{Checker: "panic", Kind: "github.com/tidwall/wal.(*Log).Read"}
	for _, c := range []struct {
		name, old, new string
		matches        bool
	}{
		{"as frozen", "", "", true},
		{"with an inlined OnceFunc", "sync.(*WaitGroup).Go.func1.1", "main.open.OnceFunc.func1.1", true},
		{"with a function of the user", "sync.(*WaitGroup).Go.func1.1", "main.open", false},
		{"with a later version", `"seedbed-repro": 2`, `"seedbed-repro": 3`, false},
	} {
		text := bytes.ReplaceAll(frozen, []byte(c.old), []byte(c.new))
		repro, err := ReadRepro(bytes.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		if today.SameKind(repro.Violation) != c.matches {
			t.Errorf("%s: the kind is %q; want that it matches another panic: %v", c.name, repro.Violation.Kind, c.matches)
		}
	}
}

func TestOnlyOldFilesOfRealCodeLoseTheDefaultBound(t *testing.T) {
	const file = `{"seedbed-repro": %d, "scenario": "s", "parameters": {"bound": %q}, "plan": [], "traceHash": "0000000000000000",
		"versions": {"modules": %q}, "setup": {%s}}`
	for _, c := range []struct {
		version                      int
		bound, modules, stated, want string
	}{
		{8, "30s", "m@v1", "", ""},
		{8, "45s", "m@v1", "", "45s"},
		{8, "30s", "m@v1", `"bound": "30s"`, "30s"},
		{8, "30s", "", "", "30s"},
		{9, "30s", "m@v1", "", "30s"},
	} {
		repro, err := ReadRepro(bytes.NewReader(fmt.Appendf(nil, file, c.version, c.bound, c.modules, c.stated)))
		if err != nil || repro.Parameters["bound"] != c.want {
			t.Errorf("%+v: got %v, %v", c, repro, err)
		}
	}
}

// A hunt would hold if its unknown seeds had no reason.
func TestUnknownSeedOfTheFirstHuntsGetsAReason(t *testing.T) {
	dir := compatibility.Unpack(t, repository, "bfadf2d/hunts/outbox")
	results, err := os.ReadFile(dir + "/" + resultsName)
	if err != nil {
		t.Fatal(err)
	}
	// No frozen hunt has such a seed, so this adds one as version 1 wrote it.
	results = append(results, `{"unknown":6}`+"\n"+`{"runs":7}`+"\n"...)
	if err := os.WriteFile(dir+"/"+resultsName, results, 0o666); err != nil {
		t.Fatal(err)
	}

	hunt, err := OpenHunt(dir, HuntSpec{RunSpec: runspec.RunSpec{Scenario: "outbox", Mistake: "outbox.dualWrite"}})
	if err != nil {
		t.Fatal(err)
	}
	defer hunt.Close()
	if !slices.Equal(hunt.Unknown, []uint64{6}) || hunt.Undecided == "" {
		t.Errorf("got the unknown seeds %v with the reason %q, want seed 6 with a reason", hunt.Unknown, hunt.Undecided)
	}
}
