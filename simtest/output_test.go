package simtest

import (
	"fmt"
	"log"
	"log/slog"
	"os"
	"sync"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// These toys are for the scripts output.txt, replay.txt and fixed.txt.

// A printer counts its starts on a perfect disk, and says so in several ways.
type printer struct {
	starts *int
	logger *slog.Logger
}

// earlyLogger has its file before any run begins.
var earlyLogger = slog.New(slog.NewJSONHandler(os.Stdout, nil))

func (p *printer) Start(env sim.Env) {
	*p.starts++
	fmt.Println("fmt: start", *p.starts)
	log.Print("log: start ", *p.starts)
	p.logger.Info("slog", "start", *p.starts)
	fmt.Print("\x1b[2J")
	env.Always("one start", *p.starts == 1 || os.Getenv("TOY_FIXED") != "") //seedbed:allow it is the same in all runs of a test
}

func (p *printer) Receive(sim.NodeID, sim.Message) {}

// printingWorld fails when its node restarts, unless TOY_FIXED is set. It adds a line to the file "runs" for each run.
func printingWorld(w *sim.World) scenarios.Setup {
	runs, err := os.OpenFile("runs", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666) //seedbed:allow the run does not read it
	if err != nil {
		panic(err)
	}
	defer runs.Close() //seedbed:allow as above
	fmt.Fprintln(runs, "run")
	starts := new(int)
	w.AddNode("printer", func() sim.Node { return &printer{starts, earlyLogger} })
	return scenarios.Setup{Faults: "crash", Span: time.Second}
}

// printInParallel has two tests that fail at the same time, each with its own output.
func printInParallel(t *testing.T) {
	for _, name := range []string{"left", "right"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			Run(t, 200, func(w *sim.World) scenarios.Setup {
				starts := 0
				w.Serve("server", func(p *sim.Process) {
					starts++
					fmt.Println(name, "start", starts)
					p.Always("one start", starts == 1)
					p.Sleep(sim.MaxTime)
				})
				return scenarios.Setup{Faults: "crash", Span: time.Second}
			})
		})
	}
}

// dyingWorld ends the process.
func dyingWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(*sim.Process) { log.Fatal("the disk is on fire") })
	return scenarios.Setup{Faults: "calm"}
}

// logBesideASimulation has an ordinary test print in the middle of a run of another.
func logBesideASimulation(t *testing.T) {
	inRun, logged, searched := make(chan struct{}), make(chan struct{}), make(chan struct{})
	t.Run("simulation", func(t *testing.T) {
		t.Parallel()
		defer close(searched)
		var once sync.Once
		Run(t, 1000, func(w *sim.World) scenarios.Setup {
			fmt.Println("a node is built")
			once.Do(func() { //seedbed:allow the other test must print during this run
				close(inRun) //seedbed:allow the other test must print during this run
				<-logged
			})
			return fairWorld(w)
		})
	})
	t.Run("ordinary", func(t *testing.T) {
		t.Parallel()
		<-inRun
		for i := range 20 {
			log.Printf("migration %d is applied", i)
		}
		fmt.Println("the column is missing")
		close(logged)
		<-searched
		t.Fail()
	})
}
