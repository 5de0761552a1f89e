//go:build long || slow

// Package shelltest gives values of the shell to a world that uses them everywhere, and searches all that the ways to run it
// print and write. The test starts its own binary for that.
package shelltest

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/cli"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
	"seedbed.example/storage"
)

var setting = os.Getenv("SHOP_SETTING")

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		cli.Main(scenarios.New("shop", world))
		return
	}
	m.Run()
}

type order struct {
	Note, Long string
	Bytes      []byte
	ByName     map[string]int
}

// A shop forgets its order in a crash.
type shop struct {
	env  sim.Env
	last order
}

func (s *shop) Start(env sim.Env) {
	s.env = env
	env.Log("starts with %q", setting)
	env.Role("%s", setting)
	env.Sometimes("it has "+setting, true)
	_, _ = storage.ReplaceFile(env.Disk(), "settings", []byte(setting)) // it is never read
}

func (s *shop) Receive(from sim.NodeID, m sim.Message) {
	if o, ok := m.(order); ok {
		s.last = o
	}
	s.env.Send(from, s.last)
}

func world(w *sim.World) scenarios.Setup {
	server := w.AddNode("shop", func() sim.Node { return new(shop) })
	w.Go("client", func(p *sim.Process) {
		write := p.Invoke(history.Input{F: history.Write, Key: setting, Value: setting})
		o := order{setting, strings.Repeat("x", 21) + strings.Repeat(" "+setting, 30), []byte(setting), map[string]int{setting: 1}}
		if _, err := p.Call(server, o, time.Second); err != nil {
			return
		}
		write.OK(history.Output{})
		for range 5 {
			p.Sleep(300 * time.Millisecond)
			answer, err := p.Call(server, setting, time.Second)
			p.Always("the shop knows "+setting, err != nil || answer.(order).Note == setting)
		}
	})
	return scenarios.Setup{Faults: "crash"}
}

// TestShop fails if it has a setting.
func TestShop(t *testing.T) {
	if setting != "" {
		simtest.Run(t, 100, world)
		return
	}
	// The bars keep the values out of this binary.
	for _, value := range []string{"mk_made_up_7Hx9Qp|LmZ0aB4cD2eF6gH8jK1mN3pQ5rS7tU9vW", "sword|fishermen", "my favourite |colour is teal"} {
		checkValue(t, strings.ReplaceAll(value, "|", ""))
	}
}

// start runs this binary in a directory, where it must fail, and returns its output.
func start(t *testing.T, dir, args string, settings ...string) []byte {
	t.Helper()
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), binary, strings.Fields(args)...)
	c.Dir = dir
	c.Env = append(append(c.Environ(), "XDG_CACHE_HOME="+dir, "SEEDBED_SUMMARY=summary.md"), settings...)
	output, err := c.CombinedOutput()
	if err == nil {
		t.Errorf("%s has passed:\n%s", args, output)
	}
	return output
}

func checkValue(t *testing.T, value string) {
	dir, shell := t.TempDir(), "SHOP_SETTING="+value
	search := func(where string, text []byte) {
		const piece = 10
		text = bytes.ToLower(text)
		for at := 1; at+piece <= len(value); at++ {
			part := value[at : at+piece]
			slug := strings.NewReplacer("_", "-", " ", "-").Replace(part)
			for _, form := range []string{part, slug, fmt.Sprintf("%x", part)} {
				found := bytes.Index(text, []byte(strings.ToLower(form)))
				if found >= 0 && !strings.Contains("mk_made_up_7", part) { // which is no secret
					t.Errorf("%s has the value: %q", where, text[max(0, found-100):min(len(text), found+50)])
					return
				}
			}
		}
	}

	commands := []string{
		"-test.v -test.artifacts",
		"hunt shop --seeds 100 --resume saved --format json",
		"hunt shop --seeds 100 --out out",
	}
	for _, args := range commands {
		search(args, start(t, dir, args, shell))
	}
	saved, _ := filepath.Glob(filepath.Join(dir, "testdata", "seedbed", "TestShop", "*.json"))
	if len(saved) != 1 {
		t.Fatalf("the saved failures are %v, want one", saved)
	}
	repro, _ := filepath.Rel(dir, saved[0])
	commands = []string{"--explain --html page.html --postmortem report.md --trace trace.txt", "--explain --format json"}
	for _, format := range []string{"jsonl", "csv", "otlp.json", "perfetto.json", "shiviz", "edn", "prom"} {
		commands = append(commands, "--trace trace."+format)
	}
	for _, args := range commands {
		search(args, start(t, dir, "replay "+repro+" "+args, shell))
	}

	// A colleague has another value.
	output := start(t, dir, "-test.v", "SHOP_SETTING=mk_made_up_Z9y8X7w6V5u4T3s2")
	if !regexp.MustCompile(`(?s)` + regexp.QuoteMeta(filepath.Base(repro)) + `.*the shop knows \*\*\*`).Match(output) {
		t.Errorf("the saved failure is not replayed:\n%s", output)
	}

	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		search(path, append(content, entry.Name()...))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
