//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/user"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// What packages make when they are initialized.
var (
	slots          = make(chan int, 2)
	ticker         = time.NewTicker(time.Minute)
	timer          = time.NewTimer(time.Hour)
	limited, abort = context.WithTimeout(context.Background(), time.Hour)
	root, cancel   = context.WithCancel(context.Background())
	mapped         = mapMemory(syscall.MAP_PRIVATE)
	sharedMapping  = mapMemory(syscall.MAP_SHARED)
	opened, _      = os.Open(os.DevNull)

	questions = make(chan chan int, 10)
	work      = sync.NewCond(new(sync.Mutex))
	polled    atomic.Int32
	guarded   struct {
		sync.RWMutex
		group sync.WaitGroup
	}
)

func mapMemory(flags int) []byte {
	memory, _ := syscall.Mmap(-1, 0, 4096, syscall.PROT_READ|syscall.PROT_WRITE, flags|syscall.MAP_ANON)
	return memory
}

func init() {
	slots <- 7
	mapped[0] = 5
	go answerQuestions()
	go awaitWork()
	go poll()
}

func answerQuestions() {
	for answer := range questions {
		answer <- 1
	}
}

func awaitWork() {
	work.L.Lock()
	for {
		work.Wait()
	}
}

func poll() {
	for {
		time.Sleep(20 * time.Millisecond)
		polled.CompareAndSwap(1, 2)
	}
}

// twice runs a program on two machines, of which the second begins a second later, and returns the output of that one.
func twice(t *testing.T, program func()) []string {
	t.Helper()
	lines := run(t, 2*time.Hour, func(w *sim.World) sim.NodeID {
		w.Machine("first", func() { program(); select {} })
		return w.Machine("second", func() { time.Sleep(time.Second); program(); select {} })
	})
	return lines
}

func TestMachinesHaveCopiesOfWhatInitHasMade(t *testing.T) {
	for want, program := range map[string]func(){
		"channel 1 7 true": func() {
			length, first := len(slots), <-slots
			slots <- 8
			close(slots)
			select {
			case next := <-slots:
				fmt.Println("channel", length, first, next == 8)
			case <-root.Done():
			}
		},
		"ticker 1m0s": func() {
			fmt.Println("ticker", -(<-ticker.C).Sub(<-ticker.C).Round(time.Second))
			ticker.Stop()
		},
		"timer 1h0m0s false": func() {
			began := time.Now()
			fmt.Println("timer", (<-timer.C).Sub(began).Round(time.Minute), timer.Stop())
		},
		"context <nil> <nil> context canceled": func() {
			before, done := root.Err(), root.Done()
			defer abort()
			cancel()
			<-done
			fmt.Println("context", limited.Err(), before, root.Err())
		},
		"deadline 1h0m0s": func() {
			began := time.Now()
			<-limited.Done()
			fmt.Println("deadline", time.Since(began).Round(time.Minute))
		},
		"mapping 6 <nil>": func() {
			mapped[0]++
			fmt.Println("mapping", mapped[0]+sharedMapping[0], syscall.Munmap(mapped))
		},
		"locks true": func() { // the first machine's goroutines wait longer, at the same addresses
			began, hold := time.Now(), 10*time.Second
			if name, _ := os.Hostname(); name == "second" {
				hold = time.Second
			}
			for range 2 {
				guarded.group.Go(func() {
					guarded.Lock()
					defer guarded.Unlock()
					time.Sleep(hold)
				})
			}
			guarded.group.Wait()
			fmt.Println("locks", time.Since(began) < 3*time.Second)
		},
	} {
		equal(t, twice(t, program), want)
	}
	if len(slots) != 1 || root.Err() != nil || mapped[0] != 5 {
		t.Error("the test sees what machines have done")
	}
	answer := make(chan int)
	questions <- answer
	<-answer // the goroutines of init still work for the test
}

var (
	later struct {
		counts map[string]int
		ready  chan bool
	}
	hook    func()
	current *sim.Process
)

// Programs start with the variables as the test has set them, even after earlier worlds.
func TestMachinesHaveCopiesOfWhatTheTestHasMade(t *testing.T) {
	for round := range 3 {
		later.counts, later.ready = map[string]int{"a": round}, make(chan bool)
		equal(t, twice(t, func() {
			later.counts["a"]++
			close(later.ready)
			fmt.Println(later.counts["a"])
		}), fmt.Sprint(round+1))
	}
}

func TestHooksAndProcessesInVariablesStayShared(t *testing.T) {
	calls := 0
	run(t, time.Minute, func(w *sim.World) sim.NodeID {
		calls = 0
		hook = func() { calls++ }
		w.Go("client", func(p *sim.Process) {
			current = p //seedbed:allow the test is about this variable
			p.Run(hook)
			p.Sleep(time.Second)
			p.Run(hook)
		})
		return 0
	})
	if hook, current = nil, nil; calls != 2 {
		t.Errorf("got %d calls, want 2", calls)
	}
}

// Machines and the test can synchronize by variables of the function that builds the world.
func TestMachinesShareVariablesOfTheWorld(t *testing.T) {
	lines := run(t, time.Minute, func(w *sim.World) sim.NodeID {
		var mu sync.Mutex
		var group sync.WaitGroup
		start := make(chan bool)
		group.Add(1)
		first := w.Machine("first", func() {
			mu.Lock()
			time.Sleep(time.Second)
			group.Done()
			select {}
		})
		w.At(2*time.Second, func() { w.Crash(first) })
		w.At(3*time.Second, func() { close(start) }) //seedbed:allow machines wait for it
		return w.Machine("second", func() {
			began := time.Now()
			for _, wait := range []func(){group.Wait, mu.Lock, func() { <-start }} {
				wait()
				fmt.Println(time.Since(began).Round(time.Second))
			}
		})
	})
	equal(t, lines, "1s", "2s", "3s", "the program has ended")
}

var (
	listener net.Listener
	deadline *time.Timer
)

func TestWhatCannotBeCopiedIsNoViolation(t *testing.T) {
	var err error
	if listener, err = net.Listen("tcp", "127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	deadline = time.NewTimer(time.Hour)
	defer deadline.Stop()
	localTimer := time.NewTimer(time.Hour)
	defer localTimer.Stop()
	local := make(chan chan int)
	go func() {
		for answer := range local {
			answer <- 1
		}
	}()
	ask := func(c chan chan int) {
		answer := make(chan int)
		c <- answer
		<-answer
	}
	for _, test := range []struct {
		program func()
		want    []string
	}{
		{func() { ask(questions) }, []string{"machinetest.questions", "answerQuestions (sharing_test.go:"}},
		{func() { ask(local) }, []string{"a channel at which", "machinetest.TestWhatCannotBeCopied"}},
		{work.Signal, []string{"sync.Cond", "machinetest.work", "machinetest.awaitWork"}},
		{func() {
			for polled.Store(1); polled.Load() != 2; {
				time.Sleep(time.Second)
			}
		}, []string{"machinetest.polled", "machinetest.poll ", `"done" does not hold`}},
		{func() { opened.Read(nil) }, []string{"machinetest.opened", "real computer"}},
		{func() {
			if _, err := opened.WriteString("a"); err != nil {
				panic(err)
			}
		}, []string{"failed to write", "machinetest.opened"}},
		{func() { listener.Accept() }, []string{"machinetest.listener"}},
		{func() { <-deadline.C }, []string{"machinetest.deadline", "real clock"}},
		{func() { <-localTimer.C }, []string{"real clock", `"done" does not hold`}},
		{func() { localTimer.Reset(time.Second) }, []string{"real clock"}},
		{func() { sharedMapping[0]++ }, []string{"writes to the memory that", "machinetest.mapMemory"}},
		{func() { syscall.Mprotect(mapped, syscall.PROT_NONE) }, []string{"protects the memory that"}},
	} {
		result := untilDone(t, test.program)
		for _, want := range append(test.want, "World.Program") {
			if result.Verdict != checkers.Unknown || !strings.Contains(result.Reason, want) {
				t.Errorf("got %v, %v, %q, want unknown with %q", result.Verdict, result.Violations, result.Reason, want)
			}
		}
	}
	if result := untilDone(t, func() { guarded.Lock(); guarded.Lock() }); result.Verdict != checkers.Violated {
		t.Errorf("a deadlock without those goroutines: got %v, %q", result.Verdict, result.Reason)
	}
}

func TestAMachineMayLogToAFileOfTheTest(t *testing.T) {
	file, err := os.Create(t.TempDir() + "/log")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if result := untilDone(t, func() { fmt.Fprintln(file, "started") }); result.Verdict != checkers.Holds {
		t.Errorf("got %v, %q", result.Verdict, result.Reason)
	}
	if text, _ := os.ReadFile(file.Name()); len(text) > 0 {
		t.Errorf("the real file has %q", text)
	}
}

func TestWaitingForTheMutexOfAMachineEndsTheRun(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	var mu sync.Mutex
	w.Machine("server", func() { mu.Lock(); select {} })
	w.At(time.Second, mu.Lock)
	const want = "a machine holds a mutex for which the test waits"
	if w.RunFor(time.Minute) || w.Violations()[0].Checker != "unsupported" ||
		!strings.Contains(w.Violations()[0].Message, want) {
		t.Errorf("got %v, want %q", w.Violations(), want)
	}
}

// untilDone runs a scenario in which a program must return.
func untilDone(t *testing.T, program func()) *runner.Result {
	t.Helper()
	result, err := runner.Unwrap(scenarios.New("done", func(w *sim.World) scenarios.Setup {
		var done atomic.Bool
		w.Machine("server", func() { program(); done.Store(true) })
		w.Go("observer", func(p *sim.Process) { p.Sleep(3 * time.Second); p.Always("done", done.Load()) }) //seedbed:allow a machine sets it
		return scenarios.Setup{Faults: "calm"}
	})).Run(t.Context(), runner.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

var ticks int

// A goroutine of the test never sees the variables of a machine.
func TestOtherGoroutinesWaitWhileMachinesRun(t *testing.T) {
	stop, seen := make(chan bool), make(chan int)
	go func() {
		for most := 0; ; most = max(most, ticks) {
			select {
			case <-stop:
				seen <- most
				return
			case <-time.After(100 * time.Microsecond): // under an emulator, a shorter time is over before select blocks
			}
		}
	}()
	twice(t, func() {
		for range 2000 {
			ticks++
			time.Sleep(time.Nanosecond)
		}
	})
	close(stop)
	if most := <-seen; most != 0 {
		t.Errorf("the goroutine has seen %d", most)
	}
}

func TestArgumentsAndEnvironment(t *testing.T) {
	t.Setenv("OF_THE_TEST", "1")
	program := func() {
		id := flag.Int("id", 0, "")
		flag.Parse()
		fmt.Println(os.Args, *id, flag.Args())
		fmt.Println(os.ExpandEnv("$OF_THE_TEST$HOME $HOSTNAME $A $PATH"), os.TempDir())
	}
	equal(t, run(t, time.Second, func(w *sim.World) sim.NodeID {
		return w.MachineWith("a", program, sim.Command{Args: []string{"-id=3", "x"}, Env: []string{"A=b=c", "PATH=/x"}})
	}), "[a -id=3 x] 3 [x]", "/root a b=c /x /tmp", "the program has ended")

	defer func(args []string) { os.Args = args }(os.Args)
	os.Args = strings.Fields("test -test.v -id 4 -test.run X --test.count=1 y -- -test.v")
	equal(t, run(t, time.Second, func(w *sim.World) sim.NodeID { return w.Machine("a", program) }),
		"[a -id 4 y -- -test.v] 4 [y -- -test.v]", "/root a  /usr/local/bin:/usr/bin:/bin /tmp", "the program has ended")
}

func TestClientsHaveNothingOfTheTestsEnvironment(t *testing.T) {
	t.Setenv("OF_THE_TEST", "1")
	if _, err := user.Current(); err != nil { // which remembers the answer
		t.Log(err)
	}
	var got string
	run(t, time.Second, func(w *sim.World) sim.NodeID {
		w.Go("client", func(p *sim.Process) {
			p.Run(func() {
				account, _ := user.Current()
				got = fmt.Sprint(os.Args[0], os.ExpandEnv(" $OF_THE_TEST$HOME "), account.Username, " ", account.HomeDir)
			})
		})
		return 0
	})
	equal(t, []string{got}, "client /root root /root")
}

// settings reports whether panicnil=1, which the runtime reads, and httpcookiemaxnum=1 are in effect.
func settings() (text string) {
	_, err := http.ParseCookie("a=1; b=2")
	defer func() { text = fmt.Sprint(recover() == nil, err != nil) }()
	panic(nil)
}

func TestEachMachineHasItsOwnGODEBUG(t *testing.T) {
	t.Setenv("GODEBUG", "httpcookiemaxnum=1")
	var seen []string
	see := func(who string) { seen = append(seen, who+" "+settings()) }
	run(t, time.Minute, func(w *sim.World) sim.NodeID {
		seen = nil
		w.Machine("setter", func() {
			os.Setenv("GODEBUG", "panicnil=1")
			see("set")
			time.Sleep(5 * time.Second)
			see("kept")
			os.Unsetenv("GODEBUG")
			see("unset")
		})
		after := func(d time.Duration, who string) func() { return func() { time.Sleep(d); see(who) } }
		w.Machine("other", after(time.Second, "other"))
		w.MachineWith("empty", after(2*time.Second, "empty"), sim.Command{})
		w.MachineWith("given", after(3*time.Second, "given"), sim.Command{Env: []string{"GODEBUG=panicnil=1"}})
		w.Go("process", func(p *sim.Process) { p.Sleep(4 * time.Second); see("process") })
		return 0
	})
	see("test")
	equal(t, seen, "set true false", "other false false", "empty false false", "given true false", "process false true",
		"kept true false", "unset false false", "test false true")
}

func TestWrongCommandsAreErrors(t *testing.T) {
	for want, c := range map[string]sim.Command{
		"builds nothing": {Tags: "a"},
		"NAME=value":     {Env: []string{"A"}},
	} {
		_, err := runner.Unwrap(scenarios.New("wrong", func(w *sim.World) scenarios.Setup {
			w.MachineWith("a", func() {}, c)
			return scenarios.Setup{}
		})).Run(t.Context(), runner.Config{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
