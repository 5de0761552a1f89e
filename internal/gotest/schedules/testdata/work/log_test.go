package work

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"log/slog"
	"math/rand"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

// A counter has a method that synchronizes while it is printed.
type counter struct {
	sync.Mutex
	n int
}

func (c *counter) String() string {
	c.Lock()
	defer c.Unlock()
	return fmt.Sprint(c.n)
}

// logger returns the way of logging that the variable LOG names.
func logger(t *testing.T) func(state any) {
	start := time.Now()
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	return map[string]func(any){
		"none":     func(any) {},
		"log":      func(state any) { log.SetFlags(log.Lmicroseconds | log.Lshortfile); log.Printf("%v", state) },
		"logfile":  func(state any) { log.New(file, "", log.LstdFlags).Println(state) },
		"slog":     func(state any) { slog.With("server", 1).Info("step", "state", state) },
		"json":     func(state any) { slog.New(slog.NewJSONHandler(file, nil)).Warn("step", "state", state) },
		"marshal":  func(state any) { text, _ := json.Marshal(state); os.Stdout.Write(text) },
		"fmt":      func(state any) { fmt.Println("state " + fmt.Sprintf("%+v", state)) },
		"fmtfile":  func(state any) { fmt.Fprintln(file, state) },
		"since":    func(state any) { fmt.Printf("%06d %v\n", time.Since(start).Microseconds(), state) },
		"now":      func(state any) { fmt.Fprintln(os.Stderr, time.Now().Format(time.StampMicro), state) },
		"stringer": func(any) { log.Print(new(counter)) },
		"testing":  func(state any) { t.Helper(); t.Log(state) },
	}[os.Getenv("LOG")]
}

// It prints a digest of all that a cluster can observe: the order, the clock, random numbers and the order of a map.
func TestCluster(t *testing.T) {
	debug := logger(t)
	var mu sync.Mutex
	var servers sync.WaitGroup
	var entries []int64
	votes := map[int]bool{1: true, 2: false, 3: true}
	for server := range 3 {
		servers.Go(func() {
			for range 100 {
				debug(votes)
				mu.Lock()
				now := time.Now().UnixNano()
				entries = append(entries, int64(server), now, rand.Int63())
				for voter := range votes {
					entries = append(entries, int64(voter))
				}
				debug(votes)
				gob.NewEncoder(io.Discard).Encode(entries)
				mu.Unlock()
				time.Sleep(time.Duration(now % 2e4))
			}
		})
	}
	servers.Wait()
	var digest int64
	for _, entry := range entries {
		digest = digest*31 + entry
	}
	fmt.Println("digest", digest)
}

// A writer is the user's own code, whoever calls it.
type tally struct{ counter }

func (w *tally) Write(p []byte) (int, error) {
	w.Lock()
	seen := w.n
	w.Unlock()
	w.Lock()
	w.n = seen + 1
	w.Unlock()
	return len(p), nil
}

func TestWriterLosesALine(t *testing.T) {
	var w tally
	var loggers sync.WaitGroup
	for range 2 {
		loggers.Go(func() { log.New(&w, "", 0).Print("a line") })
	}
	loggers.Wait()
	if w.n != 2 {
		t.Error("a line is lost")
	}
}

func TestCorrectLoopOnlyLogs(t *testing.T) {
	for start := time.Now(); time.Since(start) < time.Millisecond; {
		fmt.Fprint(new(bytes.Buffer), "waiting")
	}
}

func TestCorrectMonotonicClock(t *testing.T) {
	start := time.Now()
	first := time.Since(start)
	second := time.Since(start)
	third := time.Now().Sub(start)
	if first <= 0 || second <= first || third <= second {
		t.Error(first, second, third)
	}
}

func TestLogsAndFails(t *testing.T) {
	t.Log("starting")
	defer t.Log("stopping")
	switch rand.Intn(3) {
	case 0:
		t.Fatal("two leaders")
	case 1:
		t.Error("no agreement")
	}
}
