//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"runtime/debug"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// run runs a world twice, since the first run of a process may differ from later ones, and closes
// it. It returns the messages that the node wrote, one for each line.
func run(t *testing.T, d time.Duration, build func(w *sim.World) sim.NodeID) (lines []string) {
	t.Helper()
	lines, found := runToViolation(d, build)
	for _, v := range found {
		t.Errorf("%s: %s", v.Checker, v.Message)
	}
	return lines
}

// runToViolation is like run, but returns the violations.
func runToViolation(d time.Duration, build func(w *sim.World) sim.NodeID) (lines []string, found []sim.Violation) {
	for again := true; again; {
		w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), Record: true})
		node := build(w)
		w.RunFor(d)
		w.Close()
		if again = w.Repeat(); again {
			continue
		}
		lines, found = nil, w.Violations()
		for _, e := range w.Trace().Events {
			if e.Kind == sim.NoteEvent && e.Node == node || e.Kind == sim.HaltEvent && e.Node == node {
				lines = append(lines, e.Detail)
			}
		}
	}
	return lines, found
}

func equal(t *testing.T, got []string, want ...string) {
	t.Helper()
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// requests is a package variable, of which each life of a machine has its own.
var requests int

func serveHTTP() {
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		requests++
		fmt.Fprintf(w, "request %d for %s", requests, r.URL.Path)
	})
	log.Fatal(http.ListenAndServe(":80", nil))
}

func get(url string) string {
	client := http.Client{Timeout: time.Second}
	response, err := client.Get(url)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return err.Error()
	}
	return string(body)
}

func TestServersAnswerClientsThatAreMachinesAndProcesses(t *testing.T) {
	lines := run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
		server := w.Machine("server", serveHTTP)
		w.Machine("other", func() { fmt.Println(get("http://server/other")) })
		w.At(2*time.Second, func() { w.Crash(server) })
		w.At(4*time.Second, func() { w.Restart(server) })
		return w.Go("client", func(p *sim.Process) {
			for _, path := range []string{"/a", "/b", "/c"} {
				p.Sleep(time.Second)
				var answer string
				p.Run(func() { answer = get("http://server" + path) })
				p.Log("%v: %s", p.Elapsed(), answer)
				p.Sleep(time.Second)
			}
		})
	})
	equal(t, lines,
		"1s: request 2 for /a",
		`4s: Get "http://server/b": context deadline exceeded`,
		"6s: request 1 for /c",
	)
	if requests != 0 {
		t.Errorf("the test sees %d requests of the machines, want 0", requests)
	}
}

func TestProgramsEndAlone(t *testing.T) {
	endings := map[string]func(){
		"exit status 3": func() { os.Exit(3) },
		"exit status 1": func() { log.Fatal("no disk") },
		"panic: oh":     func() { go panic("oh"); select {} },
		"panic: fatal error: sync: unlock of unlocked mutex": func() { new(sync.Mutex).Unlock() },
		"panic: fatal error: stack overflow in seedbed.example/sim/machinetest.descend at ": func() {
			debug.SetMaxStack(1 << 20)
			descend()
		},
		"panic: fatal error: unexpected fault address": func() {
			memory, err := syscall.Mmap(-1, 0, 4096, syscall.PROT_NONE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
			log.Fatal(err, memory[0])
		},
	}
	for want, end := range endings {
		lines, found := runToViolation(time.Second, func(w *sim.World) sim.NodeID {
			server := w.Machine("server", func() {
				defer fmt.Println("not reached")
				fmt.Println("started")
				time.Sleep(10 * time.Millisecond)
				end()
			})
			w.At(time.Millisecond, func() {
				w.Crash(server)
				w.Restart(server)
			})
			return server
		})
		text := strings.Join(lines, "\n")
		value, isPanic := strings.CutPrefix(want, "panic: ")
		switch {
		case strings.Contains(text, "not reached"):
			t.Errorf("%s: the deferred call has run:\n%s", want, text)
		case isPanic && (len(found) != 1 || !strings.Contains(found[0].Message, "panicked: "+value)):
			t.Errorf("got the violations %v, want %q", found, want)
		case !isPanic && (len(found) > 0 || !strings.Contains(text, want) || strings.Count(text, "started") < 3):
			t.Errorf("got %v and\n%s\nwant %q, and another start after it", found, text, want)
		}
	}
}

// output points to a standard file, as a variable of github.com/fatih/color does.
var output = os.Stdout

// Otherwise a test couldn't print anything while a program runs.
func TestProgramsHaveStandardFilesOfTheirOwn(t *testing.T) {
	files := []*os.File{os.Stdin, os.Stdout, os.Stderr}
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			for i, file := range []*os.File{os.Stdin, os.Stdout, os.Stderr} {
				fmt.Println(file.Name(), file == files[i])
			}
			fmt.Println(output == os.Stdout)
		})
	})
	equal(t, lines, "/dev/stdin false", "/dev/stdout false", "/dev/stderr false", "true", "the program has ended")
	if os.Stdout != files[1] || output != files[1] {
		t.Error("the test has another os.Stdout than before")
	}
}

// A program may panic with the error of its disk. Otherwise it has a bug.
func TestPanicsAreViolationsUnlessTheDiskFails(t *testing.T) {
	for name, test := range map[string]struct {
		disk          storage.Conditions // during the first start
		first, second bool               // whether a panic in that start is a violation
	}{
		"no fault":          {first: true},
		"full disk":         {disk: storage.Conditions{Full: true}, second: true},
		"failed sync":       {disk: storage.Conditions{SyncFailure: choice.Always}, second: true},
		"failed read":       {disk: storage.Conditions{Unreadable: choice.Always}, second: true},
		"bit rot":           {disk: storage.Conditions{BitRot: choice.Always}, first: true},
		"ignored sync":      {disk: storage.Conditions{SyncIgnored: choice.Always}, first: true},
		"misdirected write": {disk: storage.Conditions{Misdirect: choice.Always}, first: true},
	} {
		for again := true; again; {
			w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), Disk: test.disk})
			starts := 0
			server := w.Machine("server", func() {
				starts++
				path := fmt.Sprint("/tmp/file", starts)
				file, err := os.Create(path)
				if err == nil {
					for range 2 {
						file.Write(make([]byte, 4*storage.SectorSize))
						err = errors.Join(err, file.Sync())
					}
					_, ofRead := os.ReadFile(path)
					err = errors.Join(err, ofRead)
				}
				time.Sleep(time.Second)
				panic(fmt.Sprint("start ", starts, ": ", err))
			})
			w.At(100*time.Millisecond, func() { // this fault excuses no panic
				w.NoteFault("partition", "")
				w.Disk(server).SetConditions(storage.Conditions{})
			})
			w.RunFor(5 * time.Second)
			w.Close()
			found := fmt.Sprint(w.Violations())
			first, second := strings.Contains(found, "panicked: start 1"), strings.Contains(found, "panicked: start 2")
			if again = w.Repeat(); !again && (first != test.first || second != test.second || !first && starts < 2) {
				t.Errorf("%s: got %s after %d starts, want a violation in the first: %v, in the second: %v", name, found, starts, test.first, test.second)
			}
		}
	}
}

// The function ends after a timer, with no system call. The race detector must see nothing wrong in that.
func TestRunEndsAfterASleep(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Go("client", func(p *sim.Process) {
			p.Run(func() { time.Sleep(time.Second) })
			p.Log("returned")
		})
	})
	equal(t, lines, "returned")
}

func TestOtherProgramsDoNotExist(t *testing.T) {
	lines := run(t, time.Second, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			fmt.Println(exec.Command("date").Run())
			fmt.Println(exec.Command("/bin/date").Run())
		})
	})
	equal(t, lines, `exec: "date": executable file not found in $PATH`, "fork/exec /bin/date: no such file or directory", "the program has ended")
}

func TestWhatNoMachineCanIsReported(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	w.Machine("server", func() { exec.Command("/dev/null").Run() })
	const want = "server starts another program, which no simulated machine can: programs_test.go:"
	if w.RunFor(time.Second) || !strings.Contains(w.Violations()[0].Message, want) {
		t.Errorf("got %v, want %s", w.Violations(), want)
	}
}

// Programs wait for signals, but none comes.
func TestSignalsAreAwaited(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		return w.Machine("server", func() {
			ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
			defer stop()
			select {
			case <-ctx.Done():
				fmt.Println("interrupted")
			case <-time.After(time.Second):
			}
		})
	})
	equal(t, lines, "the program has ended")
}

func TestFilesSurvive(t *testing.T) {
	lines := run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
		server := w.Machine("server", func() {
			old, err := os.ReadFile("/tmp/starts")
			if err != nil && !errors.Is(err, os.ErrNotExist) {
				log.Fatal(err)
			}
			fmt.Printf("%q\n", old)
			file, err := os.Create("/tmp/starts")
			if err != nil {
				log.Fatal(err)
			}
			fmt.Fprintf(file, "%s+", old)
			if err := file.Sync(); err != nil {
				log.Fatal(err)
			}
			select {}
		})
		for i := range 2 {
			w.At(time.Duration(i+1)*time.Second, func() {
				w.Crash(server)
				w.Restart(server)
			})
		}
		return server
	})
	equal(t, lines, `""`, `"+"`, `"++"`)
}

// A client that waits for a machine must not see it twice, and both stacks must agree.
func TestConnectionsCarryMuchData(t *testing.T) {
	const size = 8 << 20
	lines := run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
		w.Machine("server", func() {
			listener, err := net.Listen("tcp", ":9000")
			if err != nil {
				log.Fatal(err)
			}
			for {
				connection, err := listener.Accept()
				if err != nil {
					log.Fatal(err)
				}
				go func() {
					defer connection.Close()
					connection.Write(make([]byte, size))
				}()
			}
		})
		return w.Machine("client", func() {
			time.Sleep(time.Millisecond)
			connection, err := net.Dial("tcp", "server:9000")
			if err != nil {
				log.Fatal(err)
			}
			n, err := io.Copy(io.Discard, connection)
			fmt.Println(n, err)
		})
	})
	equal(t, lines, fmt.Sprint(size, " <nil>"), "the program has ended")
}

// descend overflows its stack, whose deepest calls are in the kernel.
func descend() int {
	if os.Getpid() == 0 {
		return 0
	}
	return 1 + descend()
}
