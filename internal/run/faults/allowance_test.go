package faults_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// effectsIn returns the kinds that some plans of a profile have, and what their points do.
func effectsIn(profile faults.ProfileID, shape faults.Shape) []string {
	p, _ := faults.FindProfile(profile)
	shape.Nodes, shape.Span, shape.Points = 5, 5*time.Second, []string{"here"}
	shape.Without = append(slices.Clip(shape.Without), "react")
	var found []string
	for seed := range choice.Seed(40) {
		for _, e := range p.Draw(seed, shape) {
			name := string(faults.KindOf(e.Fault))
			if point, ok := e.Fault.(faults.Point); ok {
				name += ":" + point.Then
			}
			found = append(found, name)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func TestWithoutExcludesAnEffectOfAnyKind(t *testing.T) {
	for _, c := range []struct {
		profile faults.ProfileID
		shape   faults.Shape
		want    string
	}{
		{"crash", faults.Shape{Without: []string{"crash"}}, "pause point:pause powerloss slow"},
		{"crash", faults.Shape{Without: []string{"pause"}}, "crash crashloop kill point:crash point:kill powerloss slow"},
		{"crash", faults.Shape{Without: []string{"crash", "pause"}, With: []string{"crashloop"}}, "crashloop powerloss slow"},
		{"crash", faults.Shape{Without: []string{"crash", "pause"}, With: []string{"kill"}}, "kill point:kill powerloss slow"},
		{"network", faults.Shape{Without: []string{"partition", "delay"}}, "corrupt duplicate loss ordered reset"},
		{"network", faults.Shape{Without: []string{"loss", "delay"}}, "duplicate ordered"},
		{"recovery", faults.Shape{Without: []string{"crash", "pause"}}, "disklimit diskslow powerloss readerror writeerror"},
		{"connection", faults.Shape{Without: []string{"loss"}}, "stall"},

		// These name the few kinds that are wanted.
		{"chaos", faults.Shape{Without: faults.KindsExcept("crashloop", "isolate", "clog")}, "clog crashloop isolate"},
		{"chaos", faults.Shape{Without: faults.KindsExcept("crash", "point")}, "crash point:crash"},
		{"chaos", faults.Shape{Without: faults.KindsExcept("point")}, "point:crash point:pause"},
	} {
		got := strings.Join(effectsIn(c.profile, c.shape), " ")
		if got != c.want {
			t.Errorf("%s without %v and with %v: got %s, want %s", c.profile, c.shape.Without, c.shape.With, got, c.want)
		}
	}
}

func TestRequestBringsBackOnlyItsOwnKind(t *testing.T) {
	allowed := faults.Profile{}.Allowance(faults.Shape{Nodes: 2, Without: []string{"crash", "loss"}, With: []string{"kill", "isolate"}})
	one := []sim.NodeID{1}
	plan := faults.Plan{
		{Fault: faults.Kill{Nodes: one}}, {Fault: faults.Isolate{Node: 1}},
		{Fault: faults.Crash{Nodes: one}}, {Fault: faults.Loss{Rate: choice.Always}},
	}
	if got := allowed.Limit(plan); got.String() != plan[:2].String() {
		t.Errorf("got\n%v", got)
	}
}

func TestNoSystemIsExpectedToSkipAVersion(t *testing.T) {
	upgrade := func(version int) faults.Entry {
		return faults.Entry{Fault: faults.Upgrade{Nodes: []sim.NodeID{1}, Version: version}}
	}
	allowed := faults.Profile{}.Allowance(faults.Shape{Nodes: 1})
	if !allowed.Expects(faults.Plan{upgrade(1), upgrade(2)}) || allowed.Expects(faults.Plan{upgrade(2)}) {
		t.Error("want the upgrade to version 2 only after that to version 1")
	}
}

func TestPauseOfAClientIsADelay(t *testing.T) {
	shape := faults.Shape{Nodes: 1, MaxDelay: 100 * time.Millisecond}
	reaction := func(lasts time.Duration) faults.Entry {
		return faults.Entry{Fault: faults.React{
			Then: "clientpause", On: "all", Share: choice.Always, Rate: choice.Always, Nodes: []sim.NodeID{1},
			Lately: faults.Duration(time.Second), Lasts: faults.Duration(lasts),
		}}
	}
	pause := func(lasts time.Duration) faults.Entry {
		return faults.Entry{For: lasts, Fault: faults.ClientPause{Client: "client 1"}}
	}
	for _, entry := range []func(time.Duration) faults.Entry{reaction, pause} {
		within, beyond := faults.Plan{entry(shape.MaxDelay)}, faults.Plan{entry(2 * shape.MaxDelay)}
		if within.Check(shape) != nil || beyond.Check(shape) == nil {
			t.Errorf("%v: %v\n%v: %v", within, within.Check(shape), beyond, beyond.Check(shape))
		}
	}
}

func TestBadDiskIsItsFiveKinds(t *testing.T) {
	short, long := shape, shape
	short.Without = []string{"baddisk"}
	long.Without = []string{"bitrot", "misdirect", "unreadable", "syncignored", "syncfailure"}
	for _, profile := range faults.Profiles() {
		for seed := range choice.Seed(20) {
			if got, want := profile.Draw(seed, short).String(), profile.Draw(seed, long).String(); got != want {
				t.Fatalf("%s, seed %d: got\n%s\nwant\n%s", profile.ID, seed, got, want)
			}
		}
	}
	ignored := faults.Plan{{Fault: faults.SyncIgnored{Node: 1, Rate: choice.Always}}}
	err := faults.Profile{}.Allowance(short).CheckEffects(ignored)
	if err == nil || !strings.Contains(err.Error(), `has "baddisk"`) {
		t.Errorf("got the error %v, want one with the name in Without", err)
	}
}
