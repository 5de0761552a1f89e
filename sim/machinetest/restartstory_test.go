//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func writeDurably(path, data string) {
	file, _ := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o644)
	file.WriteString(data)
	file.Sync()
	file.Close()
}

// rebuildIndexes destroys many files that don't matter.
func rebuildIndexes(prefix string, logs bool) {
	for i := range 30 {
		path := fmt.Sprintf("/tmp/%s%c.idx", prefix, 'A'+i)
		os.Truncate(path, 0)
		writeDurably(path, "empty index")
		if logs {
			fmt.Println("rebuilding", path)
		}
	}
}

func TestStoryHasTheCallOfARestartThatDestroysData(t *testing.T) {
	const journal = "/tmp/journal"
	for want, destroy := range map[string]func(){
		"truncates /tmp/journal to 2 bytes (destroying 4 bytes)": func() { os.Truncate(journal, 2) },
		"removes /tmp/journal (destroying 6 bytes)":              func() { os.Remove(journal) },
		`"??" to /tmp/journal (destroying 2 bytes)`:              func() { writeDurably(journal, "??") },
		"to /tmp/journal (destroying 6 bytes)": func() {
			writeDurably("/tmp/new", "")
			os.Rename("/tmp/new", journal)
		},
	} {
		for _, logs := range []bool{true, false} { // without logs, all calls are in one line
			scenario := runner.Unwrap(scenarios.New("restart", func(w *sim.World) scenarios.Setup {
				w.Machine("api", func() {
					rebuildIndexes("early", logs)
					destroy()
					rebuildIndexes("late", logs)
					http.ListenAndServe(":80", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { writeDurably(journal, "record") }))
				})
				w.Go("client", func(p *sim.Process) {
					p.Sleep(2 * time.Second)
					transports[0].connect(p, 0)("POST", "/", "p7")
					p.Sleep(4 * time.Second)
					w.ViolateAbout("p7", "test", "", "p7 is gone")
				})
				return scenarios.Setup{}
			}))
			crash := faults.Entry{At: 3 * time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
			story := storyOf(t, scenario, faults.Plan{crash})
			contains(t, strings.Join(strings.Fields(story), " "), want)
		}
	}
}

func TestStoryOfHugeOutputIsShort(t *testing.T) {
	deep := strings.Repeat(`{"p7":`, 9000) + "1" + strings.Repeat("}", 9000)
	story := storyOfPosts(t, func(out http.ResponseWriter, body string) {
		fmt.Println("p7 has", strings.Repeat("1.5 ", 5<<20))
		fmt.Println(body)
		writeDurably("/tmp/document", body)
		fmt.Fprint(out, body)
	}, deep)
	if len(story) > 10_000 {
		t.Errorf("the story has %d bytes", len(story))
	}
	contains(t, story, "api logs: p7 has 1.5")
}
