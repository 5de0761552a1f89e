//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"hash/crc32"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A nameLog is a service that appends names to a file. It exits after any error of its disk, unless it has a bug.
type nameLog struct {
	bug     string
	refuses int // names longer than this, unless it is 0
	page    int // the most names that it lists, unless it is 0
}

func (l nameLog) scenario() *runner.Scenario {
	return runner.Unwrap(scenarios.New("log", func(w *sim.World) scenarios.Setup {
		w.Machine("notes", l.serve)
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
}

func exitOn(err error) {
	if err != nil {
		os.Exit(1)
	}
}

func lineOfName(name string) string {
	return fmt.Sprintf("%s %08x\n", name, crc32.ChecksumIEEE([]byte(name)))
}

func (l nameLog) open() (file *os.File, names []string) {
	file, err := os.OpenFile("/log", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	exitOn(err)
	old, err := os.ReadFile("/log")
	if l.bug != "ignores a failed read" {
		exitOn(err)
	}
	valid := 0
	for line := range strings.Lines(string(old)) {
		name, _, _ := strings.Cut(line, " ")
		if line != lineOfName(name) {
			break
		}
		names, valid = append(names, name), valid+len(line)
	}
	if l.bug != "keeps a torn write" {
		exitOn(file.Truncate(int64(valid)))
	}
	exitOn(file.Sync())
	return file, names
}

func (l nameLog) serve() {
	file, names := l.open()
	var mu sync.Mutex
	panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		name := r.URL.Path[1:]
		switch {
		case r.Method == "GET" && l.page > 0:
			fmt.Fprint(out, names[:min(len(names), l.page)])
		case r.Method == "GET":
			fmt.Fprint(out, names)
		case l.refuses > 0 && len(name) > l.refuses:
			out.WriteHeader(http.StatusBadRequest)
		default:
			_, err := file.WriteString(lineOfName(name))
			if err != nil && l.bug == "keeps a short write" {
				out.WriteHeader(http.StatusInternalServerError)
				return
			}
			exitOn(err)
			exitOn(file.Sync())
			names = append(names, name)
		}
	})))
}

func TestStylesFindBugsOfASmallLog(t *testing.T) {
	for l, style := range map[nameLog]uint64{
		{bug: "keeps a short write"}:              shortWritesStyle,
		{bug: "keeps a short write", refuses: 64}: shortWritesStyle,
		{bug: "keeps a torn write"}:               tornWritesStyle,
		{bug: "ignores a failed read"}:            failingReadsStyle,
	} {
		s := l.scenario()
		r := mustRun(t, s, inStyle(style, 0))
		for seed := uint64(1); seed < 50 && r.Verdict == checkers.Holds; seed++ {
			r = mustRun(t, s, inStyle(style, seed))
		}
		if kindOf(r) != "lost creation" {
			t.Errorf("%+v: got %s, want a lost creation", l, kindOf(r))
		}
		mustReplay(t, s, r)
	}
}

func TestStyleInterruptsARewriteInPlace(t *testing.T) {
	const interruptedSavesStyle = 29
	calls := putAndList
	calls.Survives = "kill"
	for temporary, want := range map[string]string{"/names": "lost creation", "/new": "holds"} {
		s := shelfService(calls, func(_ *shelf, out http.ResponseWriter, r *http.Request) {
			names, _ := os.ReadFile("/names")
			out.Write(names)
			if r.Method == "PUT" {
				exitOn(os.WriteFile(temporary, append(names, r.URL.Path...), 0o600))
				exitOn(os.Rename(temporary, "/names"))
			}
		})
		config := inStyle(interruptedSavesStyle, 1)
		config.Parameters = map[string]string{"clients": "1"} // it has no lock
		mustEnd(t, mustRun(t, s, config), want)
	}
}

func TestCorrectLogsHoldInAllStyles(t *testing.T) {
	for _, l := range []nameLog{{}, {refuses: 64}, {refuses: 64, page: 50}} {
		for _, style := range []uint64{shortWritesStyle, tornWritesStyle, failingReadsStyle} {
			for _, seed := range slow.Seeds(1, 30) {
				r := mustRun(t, l.scenario(), inStyle(style, seed))
				if r.Verdict != checkers.Holds {
					t.Errorf("%+v, style %d, seed %d: %v %s", l, style, seed, r.Violations, r.Reason)
				}
			}
		}
	}
}

// A lengthStore notes the lengths of the values that it gets.
type lengthStore []int

func (s *lengthStore) Do(in history.Input) (history.Output, error) {
	*s = append(*s, len(in.Value))
	return history.Output{}, nil
}

func TestStoresGetLongValuesUnlessExcluded(t *testing.T) {
	for without, long := range map[string]bool{"pause": true, "longvalues": false, "diskfull": false} {
		var lengths lengthStore
		s := runner.Unwrap(scenarios.New("store", func(w *sim.World) scenarios.Setup {
			w.Machine("notes", nameLog{}.serve)
			connect := func(*sim.Process) scenarios.Store { return &lengths }
			return scenarios.Setup{Workload: scenarios.Workload{Store: connect}, Without: []string{without}}
		}))
		mustRun(t, s, inStyle(shortWritesStyle, 1))
		if (slices.Max(lengths) > 200) != long {
			t.Errorf("without %s: the longest value has %d bytes", without, slices.Max(lengths))
		}
	}
}
