//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim"
)

// raiseAfter takes some steps, sends a signal to its own thread, and prints what it sees then. Signal 0 stands for a
// write to a broken pipe, and -1 for one to a broken standard error.
func raiseAfter(steps string, number int) {
	sig, c := syscall.Signal(number), make(chan os.Signal, 1)
	if number <= 0 {
		sig = syscall.SIGPIPE
	}
	for step := range strings.SplitSeq(steps, ",") {
		switch step {
		case "notify":
			signal.Notify(c, sig)
		case "all":
			signal.Notify(c)
		case "other":
			signal.Notify(make(chan os.Signal, 1), sig)
		case "stop":
			signal.Stop(c)
		case "reset":
			signal.Reset(sig)
		case "ignore":
			signal.Ignore(sig)
		}
	}
	runtime.LockOSThread()
	r, w, _ := os.Pipe()
	r.Close()
	switch number {
	case -1:
		syscall.Dup3(int(w.Fd()), 2, 0)
		os.Stderr.WriteString("x")
	case 0:
		w.WriteString("x")
	default:
		syscall.Tgkill(os.Getpid(), syscall.Gettid(), sig)
	}
	signal.Stop(c)
	fmt.Printf("received %d, ignored %v\n", len(c), signal.Ignored(sig))
}

const raiseVariable = "SEEDBED_INTERNAL_TEST_RAISE"

func TestMain(m *testing.M) {
	var steps string
	var number int
	if n, _ := fmt.Sscan(os.Getenv(raiseVariable), &steps, &number); n == 2 {
		raiseAfter(steps, number)
		syscall.Exit(0)
	}
	m.Run()
}

func TestSignalsHaveTheEffectThatTheyHaveOnLinux(t *testing.T) {
	// A process inherits that these are ignored, for example from nohup, but not that they have a handler.
	own := make(chan os.Signal, 1)
	signal.Notify(own, syscall.SIGHUP, syscall.SIGINT)
	defer signal.Stop(own)

	numbers := []int{-1, 0, 1, 3, 9, 10, 15}
	for n := range slow.Or(0, 65) {
		stops, ofThreads := n >= 19 && n <= 22, n >= 32 && n <= 34
		if !stops && !ofThreads && !slices.Contains(numbers, n) {
			numbers = append(numbers, n)
		}
	}
	for _, steps := range []string{
		"nothing", "notify", "all", "ignore", "notify,stop", "notify,reset", "notify,other,stop", "notify,ignore",
		"ignore,reset", "ignore,notify,stop",
	} {
		for _, number := range numbers {
			process := exec.Command("/proc/self/exe")
			process.Env = []string{fmt.Sprintf("%s=%s %d", raiseVariable, steps, number)}
			// On a busy computer the runtime sends itself SIGURG to preempt a goroutine, which Notify would count.
			process.Env = append(process.Env, "GODEBUG=asyncpreemptoff=1")
			output, err := process.Output()
			want := strings.TrimSpace(string(output))
			if err != nil {
				want = err.Error()
			}
			lines := run(t, time.Millisecond, func(w *sim.World) sim.NodeID {
				return w.Machine("a", func() { raiseAfter(steps, number) })
			})
			if !slices.Contains(lines, want) {
				t.Errorf("signal %d after %s: got %q, but on Linux %q", number, steps, lines, want)
			}
		}
	}
	if len(own) > 0 {
		t.Error("the test has received a signal of a machine")
	}
}

func drains() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	<-ctx.Done()
	fmt.Println("drains at", sinceStart())
	time.Sleep(time.Second)
}

// sinceStart returns the time of the world, whose clocks begin with the year 2020.
func sinceStart() time.Duration {
	return time.Since(time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)).Round(time.Millisecond)
}

func TestSignalsFromOutside(t *testing.T) {
	ticks := func() {
		for range 3 {
			time.Sleep(time.Second)
			fmt.Println(sinceStart())
		}
		idle()
	}
	type step func(*sim.World, sim.NodeID)
	send := func(s os.Signal) step { return func(w *sim.World, id sim.NodeID) { w.Signal(id, s) } }
	pause, resume := (*sim.World).Pause, (*sim.World).Resume
	for name, test := range map[string]struct {
		main  func()
		steps []step // 700 ms apart
		want  []string
	}{
		"handled":   {drains, []step{send(syscall.SIGTERM)}, []string{"drains at 700ms", "the program has ended"}},
		"unhandled": {drains, []step{send(os.Interrupt)}, []string{"signal: interrupt"}},
		"restarted": {ticks, []step{send(os.Kill)}, []string{"signal: killed", "2.2s", "3.2s", "4.2s"}},
		"stopped":   {ticks, []step{send(syscall.SIGSTOP), send(syscall.SIGCONT)}, []string{"1.4s", "2.4s", "3.4s"}},
		"paused": {drains, []step{pause, send(syscall.SIGTERM), resume},
			[]string{"drains at 2.1s", "the program has ended"}},
		"killed in a pause": {drains, []step{pause, send(os.Kill)}, []string{"signal: killed"}},
		"after the end":     {func() {}, []step{send(os.Kill)}, []string{"the program has ended"}},
	} {
		t.Run(name, func(t *testing.T) {
			equal(t, run(t, time.Minute, func(w *sim.World) sim.NodeID {
				w.Machine("neighbor", drains)
				id := w.Machine("a", test.main)
				for i, step := range test.steps {
					w.At(time.Duration(i+1)*700*time.Millisecond, func() { step(w, id) })
				}
				return id
			}), test.want...)
		})
	}
}

func TestProgramSignalsOnlyItself(t *testing.T) {
	equal(t, run(t, time.Millisecond, func(w *sim.World) sim.NodeID {
		return w.Machine("a", func() {
			fmt.Println(syscall.Kill(os.Getpid()+1, 0), syscall.Kill(os.Getpid(), 65), syscall.Kill(0, 0))
			self, _ := os.FindProcess(os.Getpid())
			self.Signal(syscall.SIGTERM)
			fmt.Println("survived")
		})
	}), "no such process invalid argument <nil>", "signal: terminated")
}

func TestSignalRefusesWhatIsNoSignalOrNoProgram(t *testing.T) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	id := w.AddNode("plain", func() sim.Node { return plainNode{} })
	w.RunFor(time.Second)
	for sig, want := range map[os.Signal]string{
		nil: "want a syscall.Signal", syscall.Signal(65): "from 1 to 64", os.Interrupt: "plain has no program",
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("%v: got %s, want a panic with %q", sig, got, want)
				}
			}()
			w.Signal(id, sig)
		}()
	}
}

type plainNode struct{}

func (plainNode) Start(sim.Env)                   {}
func (plainNode) Receive(sim.NodeID, sim.Message) {}
