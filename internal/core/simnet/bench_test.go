package simnet_test

import (
	"strconv"
	"testing"
	"time"

	"seedbed.example/internal/core/simnet"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// sendAll sends a message of each of 15 types on each link between 5 endpoints,
// as a run of a five-node cluster does.
func sendAll(n *simnet.Network) {
	n.Grow(5)
	n.SetLatency(network.Exponential(time.Millisecond, time.Millisecond))
	for k := range 15 {
		kind := n.Kind(kindNames[k])
		for from := 1; from <= 5; from++ {
			for to := 1; to <= 5; to++ {
				if from != to {
					n.Send(0, from, to, kind, 1)
				}
			}
		}
	}
}

var kindNames = func() (names [15]string) {
	for i := range names {
		names[i] = "AppendEntries" + strconv.Itoa(i)
	}
	return names
}()

// BenchmarkFirstMessages measures what each run pays once: creating a network
// and sending the first message of each type on each link.
func BenchmarkFirstMessages(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		sendAll(simnet.New(choice.Seed(1)))
	}
}

// BenchmarkImpose measures imposing and removing a condition on one link.
func BenchmarkImpose(b *testing.B) {
	n := simnet.New(choice.Seed(1))
	sendAll(n)
	c := network.Condition{From: []int{1}, To: []int{2}, Cut: true}
	b.ReportAllocs()
	for b.Loop() {
		n.Remove(n.Impose(c))
	}
}

// BenchmarkImposeEverywhere measures imposing and removing a condition on all
// links.
func BenchmarkImposeEverywhere(b *testing.B) {
	n := simnet.New(choice.Seed(1))
	sendAll(n)
	b.ReportAllocs()
	for b.Loop() {
		n.Remove(n.Impose(network.Condition{Loss: choice.Percent}))
	}
}
