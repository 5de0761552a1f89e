package executor

import (
	"cmp"
	"context"
	"iter"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
)

// A Pool makes runs on several workers. Only one goroutine may call its methods.
//
// Both channels have no buffer. So a worker gets its next task only after the caller has had the chance to see its
// last outcome, and with one worker no run is made in vain.
type Pool struct {
	executor Executor

	ctx      context.Context
	stop     context.CancelFunc
	tasks    chan *task
	finished chan *task
	workers  sync.WaitGroup

	attribution attribution
	draining    bool    // see [Pool.Drain]
	pending     []*task // that had begun, but were not yielded, when the context ended

	// The workers share these.
	machines atomic.Bool   // a run has had machines
	repeated atomic.Bool   // a failure of a worker process has been repeated here
	purpose  atomic.Uint32 // see [Pool.SetPurpose]
	notes    [noteKinds]atomic.Pointer[string]

	turn      sync.Mutex // see [Pool.takeTurn]
	undecided bool       // the first run, which may have machines, has not begun; guarded by turn

	endedMutex sync.Mutex
	ended      []*workerProcess // that have made runs
}

// A task belongs to a worker from when it is sent to Pool.tasks until it is received from Pool.finished. Meanwhile the
// caller reads only the field done, which no worker uses.
type task struct {
	config  runner.Config
	outcome *Outcome
	done    bool
}

// Start returns a pool for a hunt, whose outcomes can be judged and reported. Close it when it is no longer needed.
func (e Executor) Start(ctx context.Context) *Pool {
	p := e.newPool(ctx)
	p.attribution = p.newAttribution()
	p.undecided = machine.HasRuntime()
	for _, w := range p.newWorkers() {
		p.workers.Go(w.work)
	}
	return p
}

// StartTrials returns a pool for variations of a run, of which the caller only wants to know whether they fail. It makes
// them as [Executor.Try] does, and a run that does not end is an error.
func (e Executor) StartTrials(ctx context.Context, original *runner.Result) *Pool {
	p := e.newPool(ctx)
	p.SetPurpose(surroundings.Trial)
	machines := original.Inventory().Machines
	p.machines.Store(machines)
	first := warmUp(original)
	for i, w := range p.newWorkers() {
		switch {
		case i == 0 || !machines:
			p.workers.Go(w.work)
		case w.command != nil: // without a process, it could only wait for the first worker
			p.workers.Go(func() { w.joinWhenReady(first) })
		}
	}
	return p
}

func (e Executor) newPool(ctx context.Context) *Pool {
	garbage.CollectRarely()
	p := &Pool{executor: e, tasks: make(chan *task), finished: make(chan *task)}
	p.executor.pool = p
	p.executor.Workers = cmp.Or(e.Workers, runtime.GOMAXPROCS(0))
	p.ctx, p.stop = context.WithCancel(ctx)
	return p
}

// newWorkers must be called before any run begins. While a machine runs, the environment and the flags of this process
// are those of the machine, and the command for a worker process would inherit them.
func (p *Pool) newWorkers() []*worker {
	workers := make([]*worker, p.Workers())
	for i := range workers {
		workers[i] = &worker{pool: p}
		if i > 0 && p.executor.Process != nil {
			workers[i].command = p.executor.Process(p.ctx)
		}
	}
	return workers
}

// takeTurn waits until a worker may make a run in this process. The worker calls done after the run.
//
// While a machine runs, the process has that machine's environment and package variables, and a test that built its next
// world meanwhile would read them. So runs with machines take turns. Only the first run shows whether there are
// machines, so in a binary that can have them, that run is made alone too.
func (p *Pool) takeTurn() (done func()) {
	p.turn.Lock()
	if !p.undecided && !p.machines.Load() {
		p.turn.Unlock()
		return func() {}
	}
	p.undecided = false
	return p.turn.Unlock
}

// Workers returns how many runs the pool makes at a time, at most.
func (p *Pool) Workers() int { return p.executor.Workers }

// HadMachines reports whether a run has had machines.
func (p *Pool) HadMachines() bool { return p.machines.Load() }

// SetPurpose sets the purpose of the runs that begin in this process from now on. That of a pool for trials must not
// change.
func (p *Pool) SetPurpose(purpose surroundings.Purpose) { p.purpose.Store(uint32(purpose)) }

func (p *Pool) currentPurpose() surroundings.Purpose { return surroundings.Purpose(p.purpose.Load()) }

func (p *Pool) forTrials() bool { return p.currentPurpose() == surroundings.Trial }

// Drain makes [Pool.Run] begin no further run. It still yields the outcomes of those in progress.
func (p *Pool) Drain() { p.draining = true }

// Draining reports whether Drain has been called.
func (p *Pool) Draining() bool { return p.draining }

// RunOne makes one run, also while the caller is in a sequence of [Pool.Run]. It returns nil if the context has ended.
func (p *Pool) RunOne(config runner.Config) *Outcome {
	draining := p.draining
	p.draining = false
	defer func() { p.draining = draining }()
	for o := range p.Run(slices.Values([]runner.Config{config}), nil) {
		return o
	}
	return nil
}

// Run makes runs, and yields their outcomes in the order of the configurations. So the caller sees the same whatever the
// number of workers and their speed. The sequence ends early only if the context of the pool does, or after
// [Pool.Drain].
//
// Workers run ahead of the outcome that is due. If last is not nil, it reports whether the caller will stop at an
// outcome, and no run begins while such a one waits for its turn.
func (p *Pool) Run(configs iter.Seq[runner.Config], last func(*Outcome) bool) iter.Seq[*Outcome] {
	return func(yield func(*Outcome) bool) {
		s := sequence{pool: p, last: last, yield: yield}
		for config := range configs {
			s.begin(&task{config: config})
			if s.over || p.draining {
				break
			}
		}
		for len(s.begun) > 0 && !s.over {
			s.step(nil)
		}
	}
}

// A sequence is a call of [Pool.Run] in progress.
type sequence struct {
	pool  *Pool
	last  func(*Outcome) bool
	yield func(*Outcome) bool
	begun []*task // whose outcomes have not been yielded, in order
	over  bool    // yield must not be called again
}

// begin waits until a worker has taken a task, and yields the outcomes that become due meanwhile.
func (s *sequence) begin(next *task) {
	for taken := false; !taken && !s.over && !s.pool.draining; {
		taken = s.step(next)
	}
}

// step waits until a worker takes the next task, which may be nil, or finishes one.
func (s *sequence) step(next *task) (taken bool) {
	tasks := s.pool.tasks
	if next == nil || s.endIsKnown() {
		tasks = nil // a send on which is never chosen
	}
	select {
	case tasks <- next:
		s.begun = append(s.begun, next)
		return true
	case t := <-s.pool.finished: // it may be left from an earlier sequence
		t.done = true
	case <-s.pool.ctx.Done():
	}
	s.yieldDue()
	return false
}

func (s *sequence) endIsKnown() bool {
	return s.last != nil && slices.ContainsFunc(s.begun, func(t *task) bool { return t.done && s.last(t.outcome) })
}

func (s *sequence) yieldDue() {
	s.over = s.pool.ctx.Err() != nil // then a run may have ended early, and its outcome says nothing
	if s.over {
		s.pool.pending = s.begun
	}
	for !s.over && len(s.begun) > 0 && s.begun[0].done {
		due := s.begun[0]
		s.begun = s.begun[1:]
		s.pool.attribution.screen(due.outcome, len(s.begun))
		s.over = !s.yield(due.outcome)
	}
}

// Close ends the runs in progress and the worker processes.
func (p *Pool) Close() {
	p.stop()
	p.workers.Wait()
	p.attribution.close()
	for _, process := range p.ended {
		process.mergeInputs() // only now, since the environment of this process may have been that of a machine
	}
}

func (p *Pool) keepEnded(process *workerProcess) {
	p.endedMutex.Lock()
	defer p.endedMutex.Unlock()
	if process.answered {
		p.ended = append(p.ended, process)
	}
}

// PendingFailures yields the runs that had failed when the context ended, but were still waiting for their turn. With each
// comes the number of runs between it and the last outcome that was yielded. Call it after [Pool.Close].
func (p *Pool) PendingFailures() iter.Seq2[int, *Outcome] {
	return func(yield func(int, *Outcome) bool) {
		for ahead, t := range p.pending {
			o := t.outcome
			failed := o.Verdict == checkers.Violated && !o.Hurried || o.blamed
			if failed && !yield(ahead, o) {
				return
			}
		}
	}
}

// A noteKind is something that a pool may do otherwise than it was asked to. It keeps the first note of each kind.
type noteKind int

const (
	processNotStarted noteKind = iota
	runNotSent
	failureNotRepeated
	noteKinds
)

func (p *Pool) note(kind noteKind, text string) { p.notes[kind].CompareAndSwap(nil, &text) }

// Notes returns what the pool has done otherwise than it was asked to, as sentences. Call it after [Pool.Close].
func (p *Pool) Notes() []string {
	var notes []string
	for kind := range noteKinds {
		note := p.notes[kind].Load()
		if note != nil {
			notes = append(notes, *note)
		}
	}
	return notes
}
