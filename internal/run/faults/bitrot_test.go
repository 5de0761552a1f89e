package faults_test

import (
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

func TestBitRotOfMachinesLastsUntilTheFaultsEnd(t *testing.T) {
	profile, _ := faults.FindProfile("disk")
	shape := faults.Shape{Nodes: 3, Span: 5 * time.Second, Connections: true, SystemCalls: true, Threads: true}
	drawn := 0
	for seed := range 50 {
		for _, e := range profile.Draw(choice.Seed(seed), shape) {
			if faults.KindOf(e.Fault) != "bitrot" {
				continue
			}
			drawn++
			if e.For > 0 && e.At+e.For < shape.Span {
				t.Errorf("seed %d: the bit rot ends at %v, before the span", seed, e.At+e.For)
			}
		}
	}
	if drawn == 0 {
		t.Error("no plan has bit rot")
	}
}
