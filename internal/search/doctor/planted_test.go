//seedbed:allow the doctor must find all of this

package doctor_test

import (
	"fmt"
	"hash/maphash"
	"maps"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/doctor"
	"seedbed.example/sim"
)

// A planted is nondeterministic code and its correct version. Both return the
// messages that a node sends.
type planted struct {
	name         string
	wrong, right func(env sim.Env) []string
	causes       []doctor.Cause // one of them is found
}

var words = map[string]bool{"a": true, "b": true, "c": true, "d": true, "e": true, "f": true, "g": true, "h": true}

func sorted(sim.Env) []string { return slices.Sorted(maps.Keys(words)) }

var (
	runsSoFar   atomic.Int64
	ranBefore   atomic.Bool
	processSeed = maphash.MakeSeed()
	buffers     = sync.Pool{New: func() any { return new(int) }}
)

// number returns a random number that comes from the seed.
func number(env sim.Env) []string { return []string{fmt.Sprint(env.Rand("number").N(1000))} }

var allPlanted = []planted{
	{"the order of a map", func(sim.Env) []string { return slices.Collect(maps.Keys(words)) }, sorted,
		[]doctor.Cause{doctor.RandomOrder}},
	{"the first key of a map", func(sim.Env) []string {
		for word := range words {
			return []string{word}
		}
		return nil
	}, func(env sim.Env) []string { return sorted(env)[:1] },
		[]doctor.Cause{doctor.Randomness}}, // looks like a random number
	{"the order of a sync.Map", func(sim.Env) []string {
		var all sync.Map
		for word := range words {
			all.Store(word, true)
		}
		var order []string
		all.Range(func(word, _ any) bool { order = append(order, word.(string)); return true })
		return order
	}, sorted, []doctor.Cause{doctor.RandomOrder}},
	{"the real clock in a decision", func(sim.Env) []string {
		if time.Now().Nanosecond()/100%2 == 0 {
			return []string{"even"}
		}
		return []string{"odd"}
	}, func(env sim.Env) []string {
		if env.Now().Nanosecond()/100%2 == 0 {
			return []string{"even"}
		}
		return []string{"odd"}
	}, []doctor.Cause{doctor.RealClock}},
	{"the real clock in a message", func(sim.Env) []string { return []string{time.Now().String()} },
		func(env sim.Env) []string { return []string{env.Now().String()} }, []doctor.Cause{doctor.RealClock}},
	{"the global source of math/rand", func(sim.Env) []string { return []string{fmt.Sprint(rand.Intn(1000))} }, number,
		[]doctor.Cause{doctor.GlobalRand}},
	{"math/rand/v2", func(sim.Env) []string { return []string{fmt.Sprint(randv2.IntN(1000))} }, number,
		[]doctor.Cause{doctor.Randomness}},
	{"goroutines", func(sim.Env) []string {
		answers := make(chan string)
		for i := range 100 {
			go func() { answers <- fmt.Sprint(i) }()
		}
		var order []string
		for range 100 {
			order = append(order, <-answers)
		}
		return order
	}, func(sim.Env) []string {
		answers := make([]string, 100)
		var all sync.WaitGroup
		for i := range 100 {
			all.Go(func() { answers[i] = fmt.Sprint(i) })
		}
		all.Wait() // nothing depends on their order
		return answers
	}, []doctor.Cause{doctor.Goroutines, doctor.RandomOrder}}, // on a busy machine their order also varies with one thread
	{"a package variable", func(sim.Env) []string {
		return []string{fmt.Sprint(runsSoFar.Add(1))}
	}, func(sim.Env) []string {
		runs := 0
		runs++
		return []string{fmt.Sprint(runs)}
	}, []doctor.Cause{doctor.KeptState}},
	{"a package variable that is set once", func(sim.Env) []string {
		if ranBefore.Swap(true) {
			return nil
		}
		return []string{"first"}
	}, func(sim.Env) []string { return []string{"first"} }, []doctor.Cause{doctor.KeptState}},
	{"a sync.Pool", func(sim.Env) []string {
		n := buffers.Get().(*int)
		*n++
		buffers.Put(n)
		return []string{fmt.Sprint(*n)}
	}, func(sim.Env) []string {
		n := buffers.Get().(*int)
		*n = 1
		buffers.Put(n)
		return []string{fmt.Sprint(*n)}
	}, []doctor.Cause{doctor.KeptState, doctor.Goroutines, doctor.Randomness, doctor.Unknown}}, // the race detector makes it drop values at random
	{"an address in a message", func(sim.Env) []string { return []string{fmt.Sprintf("%p", new([100]int))} },
		func(sim.Env) []string { return []string{fmt.Sprint(*new(int))} }, []doctor.Cause{doctor.Address}},
	{"a select with two channels ready", func(sim.Env) []string {
		left, right := make(chan bool, 1), make(chan bool, 1)
		left <- true
		right <- true
		select {
		case <-left:
			return []string{"left"}
		case <-right:
			return []string{"right"}
		}
	}, func(sim.Env) []string {
		left := make(chan bool, 1)
		left <- true
		<-left
		return []string{"left"}
	}, []doctor.Cause{doctor.Randomness}},
	{"the process id", func(sim.Env) []string { return []string{fmt.Sprint(os.Getpid())} },
		func(env sim.Env) []string { return []string{fmt.Sprint(env.ID())} }, []doctor.Cause{doctor.OwnProcess}},
	{"a hash with a seed for each process", func(sim.Env) []string { return []string{fmt.Sprint(maphash.String(processSeed, "key"))} },
		sorted, []doctor.Cause{doctor.OwnProcess}},
	{"a hash with a seed for each run", func(sim.Env) []string { return []string{fmt.Sprint(maphash.String(maphash.MakeSeed(), "key"))} },
		sorted, []doctor.Cause{doctor.Randomness}},
	{"the number of threads", func(sim.Env) []string { return []string{fmt.Sprint(runtime.GOMAXPROCS(0))} },
		sorted, []doctor.Cause{doctor.ThreadCount}},
	{"the number of goroutines, with a leak", func(sim.Env) []string {
		go func() { select {} }()
		return []string{fmt.Sprint(runtime.NumGoroutine())}
	}, sorted, []doctor.Cause{doctor.KeptState}},
	{"a log argument with a side effect", func(env sim.Env) []string {
		n := 0
		env.Log("%v", sideEffect(func() { n++ }))
		return slices.Repeat([]string{"called"}, n)
	}, func(env sim.Env) []string {
		env.Log("%v", sideEffect(func() {}))
		return []string{"called"}
	}, []doctor.Cause{doctor.Recording}},
}

// sideEffect is a Stringer that calls a function.
type sideEffect func()

func (f sideEffect) String() string { f(); return "called" }

// scenario returns a scenario with two nodes. The first sends messages to the
// second, ten times.
func (p planted) scenario(messages func(env sim.Env) []string) *runner.Scenario {
	return &runner.Scenario{ID: "planted", Build: func(w *sim.World, _ runner.Values, _ string) runner.Setup {
		w.AddNode("sender", func() sim.Node { return &sender{messages: messages} })
		w.AddNode("receiver", func() sim.Node { return &sender{} })
		return runner.Setup{Faults: "calm", Span: time.Second}
	}}
}

type sender struct {
	messages func(env sim.Env) []string
	env      sim.Env
	left     int
}

func (n *sender) Start(env sim.Env) {
	n.env, n.left = env, 10
	if n.messages != nil {
		n.send()
	}
}

func (n *sender) send() {
	for _, message := range n.messages(n.env) {
		n.env.Send(2, message)
	}
	if n.left--; n.left > 0 {
		n.env.After(10*time.Millisecond, n.send)
	}
}

func (n *sender) Receive(sim.NodeID, sim.Message) {}
