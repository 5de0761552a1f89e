package faults_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

type note int

// writeNotes runs a server that appends to a file, syncs it and tells a client, three times. It returns what happened.
func writeNotes(plan faults.Plan) (story string, missed faults.Plan) {
	var events []string
	w := sim.NewWorld(sim.Options{})
	server := w.Serve("server", func(p *sim.Process) {
		file, err := p.Disk().Create("notes")
		for i := 1; i <= 3 && err == nil; i++ {
			p.Sleep(10 * time.Millisecond)
			if _, err := file.Write([]byte("x")); err != nil {
				events = append(events, fmt.Sprint("write", i))
			}
			if file.Sync() != nil {
				events = append(events, fmt.Sprint("sync", i))
			}
			p.Point("synced")
			p.Send(2, note(i))
		}
	})
	w.Go("client", func(p *sim.Process) {
		for {
			_, m, _ := p.Receive(sim.MaxTime)
			events = append(events, fmt.Sprint(m))
		}
	})
	in := faults.Inject(w, []sim.NodeID{server}, plan)
	w.RunFor(time.Second)
	defer w.Close()
	return strings.Join(events, " "), in.NotInjected()
}

func TestPlaceAffectsOneOperation(t *testing.T) {
	const short = faults.Duration(time.Millisecond)
	for want, f := range map[string]faults.Place{
		"1 sync2 2 3":  {Operation: "sync", Then: "syncfailure"},
		"1 write2 2 3": {Operation: "write", In: "faults_test.writeNotes.func1", Then: "diskfull", Lasts: short},
		"1 3":          {Operation: "message", In: "note", Then: "loss"},
		"1 2 2 3":      {Operation: "message", Then: "duplicate"},
		"1 1 2 3":      {Operation: "message", Then: "crash", Lasts: short},
		"1 2 1 2 3":    {Operation: "message", Then: "crash", Lasts: short, After: true},
	} {
		f.Node, f.Times = 1, 2
		plan := faults.Plan{{Fault: f}}
		if err := plan.Check(faults.Shape{Nodes: 1}); err != nil {
			t.Fatal(err)
		}
		if got, missed := writeNotes(plan); got != want || len(missed) > 0 {
			t.Errorf("%v: got %q, want %q; not injected: %v", f, got, want, missed)
		}
	}
}

func TestPlaceThatIsNotReachedIsNotInjected(t *testing.T) {
	for _, f := range []faults.Place{{Times: 4}, {Times: 1, In: "elsewhere"}} {
		f.Node, f.Operation, f.Then = 1, "sync", "syncfailure"
		if got, missed := writeNotes(faults.Plan{{Fault: f}}); got != "1 2 3" || len(missed) != 1 {
			t.Errorf("%v: got %q; not injected: %v", f, got, missed)
		}
	}
}

func TestImpossiblePlacesAreRefused(t *testing.T) {
	for want, f := range map[string]faults.Place{
		`then: "ring": want one of crash`:     {Operation: "sync", Then: "ring"},
		`operation: "fsync": want create or`:  {Operation: "fsync", Then: "crash"},
		`syncfailure has no effect at "read"`: {Operation: "read", Then: "syncfailure"},
		"lasts: missing":                      {Operation: "sync", Then: "crash"},
		"affects only the operation":          {Operation: "sync", Then: "syncfailure", After: true},
	} {
		f.Node, f.Times = 1, 1
		if err := (faults.Plan{{Fault: f}}).Check(faults.Shape{Nodes: 1}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%+v: got %v, want %q", f, err, want)
		}
	}
}
