package simtest

import (
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

type (
	note    struct{ N int }
	receipt struct{ N int }
)

// A scribe writes each note to its disk, and then confirms it. Scribe a sends three notes to b when it starts.
type scribe struct {
	env  sim.Env
	file storage.File
	got  []string // its messages and timers, in their order
	kept int      // the size of its file at its start
	luck uint64
}

func (n *scribe) Start(env sim.Env) {
	n.env = env
	file, err := env.Disk().Open("notes")
	if err != nil {
		file, _ = env.Disk().Create("notes")
		_ = env.Disk().SyncDir()
	}
	data, _ := storage.ReadAll(file)
	n.file, n.kept = file, len(data)
	env.After(10*time.Millisecond, n.soon)
	env.After(time.Second, n.late)
	for i := 1; i <= 3 && env.ID() == 1; i++ {
		env.Send(2, &note{i})
	}
}

func (n *scribe) soon() { n.got = append(n.got, "soon") }
func (n *scribe) late() { n.got = append(n.got, "late") }

// Receive syncs only the first note.
func (n *scribe) Receive(from sim.NodeID, m sim.Message) {
	n.got = append(n.got, fmt.Sprint(m))
	switch m := m.(type) {
	case *note:
		n.luck = n.env.Rand("luck").N(1 << 40)
		_, _ = n.file.WriteAt([]byte{1}, int64(m.N-1))
		if m.N == 1 {
			_ = n.file.Sync()
		}
		n.env.Send(from, receipt{m.N})
	case history.Input:
		n.env.Send(from, history.Output{})
	}
}

const a, b, c sim.NodeID = 1, 2, 3

func scribes(w *sim.World) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return new(scribe) })
	}
	return scenarios.Setup{}
}

func scribesWith(change func(*sim.World, *scenarios.Setup)) World {
	return func(w *sim.World) scenarios.Setup {
		setup := scribes(w)
		change(w, &setup)
		return setup
	}
}

var (
	withStore = scribesWith(func(_ *sim.World, s *scenarios.Setup) { s.Workload.Store = scenarios.Server(c, time.Second) })
	withEach  = scribesWith(func(_ *sim.World, s *scenarios.Setup) {
		s.Workload.Client = func(client *scenarios.Client) { client.Each(func(i int) { client.Send(c, i) }) }
	})
	withAction = scribesWith(func(_ *sim.World, s *scenarios.Setup) {
		s.Actions = map[string]func(*sim.Process){"greet": func(p *sim.Process) { p.Send(c, "hello") }}
	})
	punctual = scribesWith(func(_ *sim.World, s *scenarios.Setup) { s.Faults = "calm" })
)

func scribeAt(s *sim.Script, id sim.NodeID) *scribe { return s.World().Node(id).(*scribe) }

func gotBy(s *sim.Script, id sim.NodeID) string { return strings.Join(scribeAt(s, id).got, " ") }

// played returns the run of a script.
func played(t *testing.T, f Fixture, script func(*sim.Script)) *runner.Result {
	t.Helper()
	config, err := f.config(script)
	if err != nil {
		t.Fatal(err)
	}
	r, err := newProperty(t, f.World).scenario.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestScriptTakesItsSteps(t *testing.T) {
	notes := sim.Sent[note](a, b)
	for name, test := range map[string]struct {
		fixture Fixture
		script  func(s *sim.Script) any
		want    string
	}{
		"the oldest first": {script: func(s *sim.Script) any {
			s.Deliver(notes)
			s.Deliver(sim.Sent[*note](0, 0))
			return gotBy(s, b)
		}, want: "&{1} &{2}"},
		"by a condition, an age or a kind": {script: func(s *sim.Script) any {
			s.Deliver(sim.Sent(a, b, func(m note) bool { return m.N == 2 }))
			s.Deliver(notes.Skip(1))
			s.Deliver(sim.Sent[any](0, 0).Kind("receipt").Newest())
			return gotBy(s, b) + ", " + gotBy(s, a)
		}, want: "&{2} &{3}, {3}"},
		"lost and duplicated": {script: func(s *sim.Script) any {
			s.Drop(notes)
			s.Duplicate(notes)
			s.Among().Settle()
			return gotBy(s, b)
		}, want: "&{2} &{2} &{3}"},
		"held through a partition": {script: func(s *sim.Script) any {
			held := s.Hold(notes.Newest())
			s.Among(b, c).Settle()
			s.Among().Settle()
			s.Deliver(held)
			return gotBy(s, b)
		}, want: "&{3}"},
		"held while its copy arrives": {script: func(s *sim.Script) any {
			s.Duplicate(notes)
			held := s.Hold(notes)
			s.Among().Settle()
			s.Deliver(held)
			return gotBy(s, b)
		}, want: "&{1} &{2} &{3} &{1}"},
		"a side runs alone": {script: func(s *sim.Script) any {
			s.Among(c).Until("c is late", func() bool { return len(scribeAt(s, c).got) == 2 })
			return fmt.Sprint(gotBy(s, c), gotBy(s, b) == "", s.Has(notes), s.World().Now().Truncate(time.Second))
		}, want: "soon latetrue true 1s"},
		"earlier timers first": {script: func(s *sim.Script) any {
			s.Fire(b, (*scribe).late)
			return gotBy(s, b) + "," + gotBy(s, c)
		}, want: "soon late,"},
		"a message overtakes late timers": {script: func(s *sim.Script) any {
			s.Wait(time.Minute)
			s.Deliver(notes)
			s.Deliver(sim.Sent[receipt](b, a))
			return gotBy(s, a)
		}, want: "{1}"},
		"but not within the limits": {Fixture{World: scribes, KeepLimits: true}, func(s *sim.Script) any {
			s.Wait(20 * time.Millisecond)
			s.Deliver(notes)
			s.Deliver(sim.Sent[receipt](b, a))
			return gotBy(s, a)
		}, "soon {1}"},
		"nothing waits where the setup rules that out": {Fixture{World: punctual, KeepLimits: true}, func(s *sim.Script) any {
			s.Wait(500 * time.Millisecond)
			return fmt.Sprint(len(scribeAt(s, b).got), s.Has(notes))
		}, "4 false"},
		"a crash loses what a kill keeps": {script: func(s *sim.Script) any {
			s.Among(a, b).Settle()
			s.Kill(b)
			s.Restart(b)
			afterKill := scribeAt(s, b).kept
			s.Crash(b)
			s.Restart(b)
			return fmt.Sprint(afterKill, scribeAt(s, b).kept)
		}, want: "3 1"},
		"a crash after the sync, before the answer": {script: func(s *sim.Script) any {
			s.CrashIn(b, "after", 2)
			s.Deliver(notes)
			s.Restart(b)
			return fmt.Sprint(scribeAt(s, b).kept, s.Has(sim.Sent[receipt](b, a)))
		}, want: "1 false"},
		"a kill before the write": {script: func(s *sim.Script) any {
			s.KillIn(b, "before", 1)
			s.Deliver(notes)
			s.Restart(b)
			return scribeAt(s, b).kept
		}, want: "0"},
		"a random number": {script: func(s *sim.Script) any {
			s.Answer("rand", "b luck", 77)
			s.Deliver(notes)
			first := scribeAt(s, b).luck
			s.Deliver(notes)
			return fmt.Sprint(first, scribeAt(s, b).luck == 77)
		}, want: "77 false"},
		"a client that waits for its disk": {script: func(s *sim.Script) any {
			client := s.Go("saver", func(p *sim.Process) {
				_, _ = storage.ReplaceFile(p.Disk(), "file", []byte("x"))
				_, _ = p.Call(c, "saved", time.Hour)
			})
			s.Deliver(sim.Sent[string](client, c))
			s.Fire(client, "Call")
			return fmt.Sprint(gotBy(s, c), s.World().Finished(client))
		}, want: "savedtrue"},
		"operations of a store wait for each other": {Fixture{World: withStore}, func(s *sim.Script) any {
			client := s.Node("client 2")
			s.Do(client, history.Input{F: history.Write, Value: "1"})
			s.Do(client, history.Input{F: history.Read})
			begun := s.World().History().Len()
			s.Among(client, c).Settle()
			return fmt.Sprint(begun, s.World().History().Len(), len(scribeAt(s, c).got))
		}, "1 2 2"},
		"an action": {Fixture{World: withAction}, func(s *sim.Script) any {
			s.Begin(s.Node("greet"), 1)
			s.Among().Settle()
			return gotBy(s, c)
		}, "hello"},
		"operations of a client's own": {Fixture{World: withEach}, func(s *sim.Script) any {
			s.Begin(s.Node("client 1"), 7)
			s.Begin(s.Node("client 3"), 2)
			s.Among().Settle()
			return gotBy(s, c)
		}, "6 1"},
	} {
		t.Run(name, func(t *testing.T) {
			if test.fixture.World == nil {
				test.fixture.World = scribes
			}
			var got any
			r := played(t, test.fixture, func(s *sim.Script) { got = test.script(s) })
			if fmt.Sprint(got) != test.want || r.Verdict != checkers.Holds {
				t.Errorf("got %q and %v %v, want %q", got, r.Verdict, r.Violations, test.want)
			}
		})
	}
}

func TestMessagesThatWaitArriveAfterTheScript(t *testing.T) {
	r := played(t, Fixture{World: scribesWith(func(w *sim.World, s *scenarios.Setup) {
		s.Done = func() bool { return slices.Contains(w.Node(a).(*scribe).got, "{3}") }
	})}, func(s *sim.Script) {
		s.Hold(sim.Sent[note](a, b).Newest())
		s.Wait(time.Second)
	})
	if r.Verdict != checkers.Holds {
		t.Error(r.Violations)
	}
}

func TestScriptFailsAtAStepThatCannotBeTaken(t *testing.T) {
	notes, never := sim.Sent[note](a, b), func() bool { return false }
	limited := Fixture{World: punctual, KeepLimits: true}
	for _, test := range []struct {
		fixture   Fixture
		step      func(s *sim.Script) // on one line
		want      string
		isMistake bool // no system can refuse it
	}{
		{step: func(s *sim.Script) { s.Deliver(sim.Sent[receipt](b, a)) },
			want: `no such message waits: simtest.receipt from b to a\nThese messages wait: 3 times note from a to b\.`},
		{step: func(s *sim.Script) { s.Drop(notes.Skip(3)) }, want: "no such message waits"},
		{step: func(s *sim.Script) { s.Hold(sim.Selection{}) }, want: "no such message waits"},
		{step: func(s *sim.Script) { held := s.Hold(notes); s.Deliver(held); s.Deliver(held) }, want: "the held note from a to b waits no longer"},
		{step: func(s *sim.Script) { s.Hold(notes.Skip(2)); s.Deliver(notes.Skip(2)) }, want: "only the selection that Hold has returned"},
		{step: func(s *sim.Script) { s.Among(a).Settle(); s.Deliver(notes) }, want: "an earlier call has lost one"},
		{step: func(s *sim.Script) { s.Crash(b); s.Among().Until("pigs fly", never) }, want: "no timer left; b is down"},
		{step: func(s *sim.Script) { s.Crash(b); s.Deliver(notes) }, want: "can't be delivered, since b is down"},
		{step: func(s *sim.Script) { s.Fire(b, "lat") }, want: `b has not set a timer "lat": it has set \[soon, late\]`},
		{step: func(s *sim.Script) { s.Crash(b); s.Crash(b) }, want: "b is down already"},
		{step: func(s *sim.Script) { s.Restart(b) }, want: "b can't restart, since it is up"},
		{step: func(s *sim.Script) { s.Wait(-1) }, want: "it can't wait for -1ns"},
		{step: func(s *sim.Script) { s.CrashIn(b, "after", 9); s.Deliver(notes) }, want: "was never after its operation 9"},
		{step: func(s *sim.Script) { s.Among(a, b).Until("pigs fly", never) }, want: "it never happens that pigs fly"},
		{limited, func(s *sim.Script) { s.Drop(notes) }, "can't be lost: the Setup rules that out", false},
		{limited, func(s *sim.Script) { s.Duplicate(notes) }, "can't be duplicated: the Setup rules that out", false},
		{limited, func(s *sim.Script) { s.Kill(a) }, "the Setup rules out a kill of a", false},
		{step: func(s *sim.Script) { s.Expect("pigs fly", false) }, want: "it is not true that pigs fly", isMistake: true},
		{step: func(s *sim.Script) { s.Node("d") }, want: `no node has the name "d": want one of a, b, c`, isMistake: true},
		{step: func(s *sim.Script) { s.CrashIn(b, "while", 1) }, want: `want "before", "during" or "after"`, isMistake: true},
		{step: func(s *sim.Script) { s.Begin(a, 1) }, want: "want a client of Setup.Workload", isMistake: true},
		{Fixture{World: withStore}, func(s *sim.Script) { s.Begin(4, 1) }, "want Script.Do", true},
		{Fixture{World: withEach}, func(s *sim.Script) { s.Do(4, history.Input{}) }, "want Script.Begin", true},
	} {
		if test.fixture.World == nil {
			test.fixture.World = scribes
		}
		place := lineOf(test.step)
		r := played(t, test.fixture, func(s *sim.Script) {
			test.step(s)
			t.Errorf("%s: the script has gone on", place)
		})
		if r.Verdict != checkers.Violated || !regexp.MustCompile(place+": .*"+test.want).MatchString(r.Violations[0].Message) {
			t.Errorf("got %v, want %s: %s", r.Violations, place, test.want)
		}

		r = played(t, test.fixture, func(s *sim.Script) {
			s.MayRefuse()
			test.step(s)
		})
		if test.isMistake != (r.Verdict == checkers.Violated) || test.isMistake == strings.HasPrefix(r.Refusal(), place) {
			t.Errorf("%s after MayRefuse: got %v, and the refusal %q", place, r.Violations, r.Refusal())
		}
	}
}

// lineOf returns the place of a function literal, such as "play_test.go:12".
func lineOf(f func(*sim.Script)) string {
	entry := reflect.ValueOf(f).Pointer()
	_, line := runtime.FuncForPC(entry).FileLine(entry)
	return fmt.Sprint("play_test.go:", line)
}

func TestScriptLeavesNoStepOutInSilence(t *testing.T) {
	idle := scribesWith(func(_ *sim.World, s *scenarios.Setup) { s.Workload.Client = func(*scenarios.Client) {} })
	for want, script := range map[string]func(*sim.Script){
		"has not called Client.Each":          func(s *sim.Script) { s.Begin(s.Node("client 1"), 1) },
		"that was to be interrupted":          func(s *sim.Script) { s.CrashIn(b, "after", 1) },
		"only the function of the script can": func(s *sim.Script) { s.Go("meddler", func(*sim.Process) { s.Crash(a) }) },
		"the script panicked: oops":           func(*sim.Script) { panic("oops") },
	} {
		r := played(t, Fixture{World: idle}, script)
		if r.Verdict != checkers.Violated || !strings.Contains(r.Violations[0].Message, want) {
			t.Errorf("got %v, want %q", r.Violations, want)
		}
	}
}

func TestSearchGoesOnFromTheEndOfAScript(t *testing.T) {
	states, hashes := make(map[string]bool), make(map[sim.Hash]bool)
	world := func(w *sim.World) scenarios.Setup {
		setup := withEach(w)
		setup.Script = func(s *sim.Script) {
			s.Begin(s.Node("client 1"), 1)
			s.Among(a, b).Settle()
			s.Fire(c, "late")
			s.Crash(a)
			states[fmt.Sprint(gotBy(s, b), scribeAt(s, b).luck, gotBy(s, c), w.Now(), w.Counts().Messages)] = true
		}
		setup.Heal = func([]sim.NodeID) {
			w.Always("a has started again", len(w.Endings(a)) > 1 || w.Up(a))
			w.Always("the workload has run", w.Counts().Messages > 20)
		}
		return setup
	}
	for seed := range uint64(30) {
		r, err := scenarios.New("script", world).Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil || r.Verdict != checkers.Holds {
			t.Fatal(seed, err, r.Violations)
		}
		hashes[r.Hash] = true
	}
	if len(states) != 1 || len(hashes) != 30 {
		t.Errorf("30 seeds gave %d runs, after the states %v", len(hashes), states)
	}
}

func TestFaultsCanComeBeforeTheMessagesThatAScriptHasLeft(t *testing.T) {
	world := scribesWith(func(w *sim.World, s *scenarios.Setup) {
		s.Script = func(s *sim.Script) { s.Deliver(sim.Sent[note](a, b)) }
		w.AfterEach(func() {
			restarted, ok := w.Node(b).(*scribe)
			late := ok && len(w.Endings(b)) > 0 && len(w.Endings(a)) == 0 && slices.Contains(restarted.got, "&{2}")
			w.Never("b gets the second note after a restart", late)
		})
	})
	for seed := range uint64(500) {
		r, err := scenarios.New("script", world).Run(t.Context(), scenarios.Config{Seed: seed, Parameters: map[string]string{"faults": "chaos"}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict == checkers.Violated {
			return
		}
	}
	t.Error("all runs hold")
}

func TestScriptGoesOnFromTheScriptOfItsSetup(t *testing.T) {
	world := scribesWith(func(_ *sim.World, s *scenarios.Setup) {
		s.Script = func(s *sim.Script) { s.Deliver(sim.Sent[note](a, b)) }
	})
	Play(t, world, func(s *sim.Script) {
		s.Wait(time.Second)
		s.Deliver(sim.Sent[note](a, b).Newest())
		s.Expect("b has two notes", gotBy(s, b) == "&{1} &{3}")
	})
}

func TestWrongScriptOfASetupIsNoFailureToSave(t *testing.T) {
	world := scribesWith(func(_ *sim.World, s *scenarios.Setup) { s.Script = func(s *sim.Script) { s.Fire(a, "sooner") } })
	_, err := scenarios.New("script", world).Run(t.Context(), scenarios.Config{})
	if err == nil || !strings.Contains(err.Error(), "Setup.Script fails at play_test.go:") {
		t.Error(err)
	}
}

func TestScriptBorrowsTheWorldOfAnotherTest(t *testing.T) {
	var built, playedIn []string
	other := func(t *testing.T) {
		for _, name := range []string{"one", "two"} {
			t.Run(name, func(t *testing.T) {
				for _, call := range []string{" first", " second"} {
					Run(t, 100, func(w *sim.World) scenarios.Setup {
						built = append(built, name+call)
						return scribes(w)
					})
				}
			})
		}
	}
	Fixture{Test: other, Subtest: "two", Call: 1}.Play(t, func(*sim.Script) { playedIn = slices.Clone(built) })
	if fmt.Sprint(built, playedIn) != "[two second] [two second]" {
		t.Errorf("the worlds %q were built, and the script was played after %q", built, playedIn)
	}
}
