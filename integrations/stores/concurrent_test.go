package stores

import (
	"cmp"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/storage"
)

// A library is what [concurrently] needs of one. Its functions run on a machine. What they share outlives a crash, so
// they can compare each answer with what was acknowledged before.
type library struct {
	open, close func() error
	readAll     func(c *caller) error // checks all data at the end of a run
	calls       []action
	faults      []string // each run has one of these families
	notes       *notes   // may be nil
}

// notes are added to the message of a violation, so that the pattern of a known failure can require its circumstances.
type notes []string

func (n *notes) add(note string) {
	if !slices.Contains(*n, note) {
		*n = append(*n, note)
	}
}

// An action is one kind of call of a library. Errors are allowed, unless do reports them as violations.
type action struct {
	name     string
	weight   int
	optional bool // a third of the runs leave it out, since one call can hide the bugs of another
	do       func(c *caller) error
}

// families has the kinds of fault that a run has together. A restart repairs most of what other faults leave behind,
// so few families have crashes.
var families = map[string][]string{
	"no faults":         nil,
	"paused goroutines": {"preempt"},
	"crashes":           {"crash", "kill", "point"},
	"power failures":    {"crash", "kill", "point", "powerloss"},
	"failed reads":      {"readerror"},
	"failed writes":     {"writeerror"},
	"failed syncs":      {"syncfailure"},
	"a full disk":       {"disklimit"},
}

const (
	goroutines  = 4
	stepsOfEach = 60
	span        = 2 * time.Second
	patience    = 10 * time.Second // for some call to return, when the faults have ended
)

// A program calls a library from several goroutines. Its fields need no lock, because the goroutines of a machine run
// one at a time and change places only at locks, channels and system calls.
type program struct {
	library
	family    string
	callers   []*caller
	burst     int           // so many calls of each goroutine follow each other without a pause
	inUse     *sync.RWMutex // locked for writing while the library is closed and opened again
	succeeded map[string]bool
	returned  int // calls so far
	healed    bool
	done      bool
	violation *checkers.Violation
}

// A caller is one goroutine. After a crash it goes on with its next step.
type caller struct {
	*program
	number int    // from 0
	steps  []step // that it has not begun
	step          // the current one
}

// A step is a call, or nil for none, with the random number from which that takes its arguments.
type step struct {
	call      *action
	arguments uint64
}

// concurrently returns the setup of a run in which the goroutines of one program make random calls of a library.
func concurrently(w *sim.World, l library) scenarios.Setup {
	p := &program{library: l, succeeded: make(map[string]bool)}
	p.notes = cmp.Or(p.notes, new(notes))
	p.family = sim.Choose(w, "faults", l.faults[0], l.faults[1:]...)
	p.calls = append(p.calls, action{name: reopening, weight: 1, optional: true, do: p.reopen})
	p.burst = sim.Choose(w, "calls in a burst", 3, 12)
	p.drawSteps(w)
	drawLatencies(w)
	w.Machine("program", p.main)
	w.AfterEach(func() {
		if v := p.violation; v != nil {
			p.report(w, v.Checker, v.Kind, v.Message)
		}
	})
	setup := scenarios.Setup{
		Faults: "calm", Span: span, Bound: time.Hour,
		Heal: func([]sim.NodeID) {
			p.healed = true
			p.watch(w)
		},
		Done: func() bool { return p.done },
		Check: func() (checkers.Verdict, []checkers.Violation) {
			for _, call := range p.calls {
				w.Sometimes(call.name+" succeeds", p.succeeded[call.name])
			}
			return checkers.Holds, nil
		},
	}
	if kinds := families[p.family]; kinds != nil {
		setup.Faults, setup.With, setup.Without = "chaos", kinds, faults.KindsExcept(kinds...)
	}
	return setup
}

// drawLatencies lets reads and writes take time in most runs, so that other goroutines run during them.
func drawLatencies(w *sim.World) {
	latency := sim.Choose(w, "latency of the disk", 0, 100*time.Microsecond, time.Millisecond, 4*time.Millisecond)
	disk := w.BaseDisk()
	disk.ReadLatency, disk.WriteLatency = storage.Latency{Min: latency}, storage.Latency{Min: latency}
	disk.SyncLatency = storage.Latency{Min: max(latency, disk.SyncLatency.Min)}
	w.SetBaseDisk(disk)
}

// drawSteps makes one choice for each step, so that shrinking can leave any of them out.
func (p *program) drawSteps(w *sim.World) {
	var weighted []*action
	var optional []string
	for _, call := range p.calls {
		if call.optional {
			optional = append(optional, call.name)
		}
	}
	frequent := sim.Choose(w, "frequent call", "none", optional...)
	for i := range p.calls {
		call := &p.calls[i]
		weight := call.weight
		if call.name == frequent {
			weight *= 6
		} else if call.optional && !sim.Choose(w, call.name, true, true, false) {
			call = nil
		}
		for range weight {
			weighted = append(weighted, call)
		}
	}
	n := uint64(len(weighted))
	for number := range goroutines {
		c := &caller{program: p, number: number, steps: make([]step, stepsOfEach)}
		draw := choice.NewStream(w.Choices(), "rand", fmt.Sprintf("goroutine %d call", number))
		for i := range c.steps {
			if drawn := draw.N(1 + n<<20); drawn > 0 {
				c.steps[i] = step{weighted[(drawn-1)%n], (drawn - 1) / n}
			}
		}
		p.callers = append(p.callers, c)
	}
}

func (p *program) main() {
	p.inUse = new(sync.RWMutex)
	for _, c := range p.callers {
		c.step = step{}
	}
	p.mustOpen()
	var running sync.WaitGroup
	for _, c := range p.callers {
		running.Go(c.run)
	}
	running.Wait()
	for !p.healed {
		time.Sleep(100 * time.Millisecond)
	}
	last := p.callers[0]
	last.take(step{call: &action{name: reopening, do: p.reopen}})
	if err := last.take(step{call: &action{name: "the last read", do: p.readAll}}); err != nil {
		p.violate("read", "error", "the data can't be read after the faults have ended: %v", err)
	}
	p.done = true
}

func (c *caller) run() {
	period := span * time.Duration(c.burst) / stepsOfEach
	for len(c.steps) > 0 {
		if len(c.steps)%c.burst == 0 {
			time.Sleep(time.Until(time.Now().Truncate(period).Add(period)))
		}
		next := c.steps[0]
		if c.steps = c.steps[1:]; next.call != nil {
			c.take(next)
		}
	}
}

func (c *caller) take(s step) error {
	lock := c.inUse.RLocker()
	if s.call.name == reopening {
		lock = c.inUse
	}
	lock.Lock()
	defer lock.Unlock()
	c.step = s
	err := s.call.do(c)
	c.step = step{}
	c.returned++
	if err != nil {
		fmt.Printf("goroutine %d: %s: %v\n", c.number, s.call.name, err)
	} else {
		c.succeeded[s.call.name] = true
	}
	return err
}

// pick returns the next argument of the current call, from 0 to n-1.
func (c *caller) pick(n int) int {
	picked := c.arguments % uint64(n)
	c.arguments /= uint64(n)
	return int(picked)
}

const reopening = "Close and Open"

func (p *program) reopen(*caller) error {
	if err := p.close(); err != nil {
		log.Fatal(err)
	}
	p.mustOpen()
	return nil
}

// mustOpen opens the library, or ends the program. Only a disk that still fails is an excuse.
func (p *program) mustOpen() {
	healed := p.healed
	if err := p.open(); err != nil {
		if healed {
			p.violate("open", "", "the database does not open: %v", err)
		}
		log.Fatal(err)
	}
}

// readFailed returns the error of a read, which is a violation unless it is that of the disk.
func (c *caller) readFailed(err error) error {
	if err != nil && !strings.Contains(err.Error(), syscall.EIO.Error()) { // not all libraries wrap errors
		c.violate("read", "error", "%s fails: %v", c.call.name, err)
	}
	return err
}

// violate ends the run with a violation. The test reports it, since a machine can't call the world.
func (p *program) violate(checker, kind, format string, args ...any) {
	if p.violation == nil {
		p.violation = &checkers.Violation{Checker: checker, Kind: kind, Message: fmt.Sprintf(format, args...)}
	}
}

// report has the family in the kind of the violation, so that shrinking keeps it and the message stays true.
func (p *program) report(w *sim.World, checker, kind, message string) {
	circumstances := strings.Join(append([]string{"with " + p.family}, *p.notes...), "; ")
	w.Violate(checker, strings.TrimSpace(kind+" with "+p.family), "%s (%s)", message, circumstances)
}

// watch reports calls that hang. Unlike Setup.Bound, it can name them.
func (p *program) watch(w *sim.World) {
	before := p.returned
	w.At(w.Now()+patience, func() {
		if p.done || p.returned > before {
			p.watch(w)
			return
		}
		var waiting []string
		for _, c := range p.callers {
			if c.call != nil {
				waiting = append(waiting, c.call.name)
			}
		}
		slices.Sort(waiting)
		p.report(w, "liveness", "", fmt.Sprintf("no call has returned for %v; these wait: %q", patience, waiting))
	})
}
