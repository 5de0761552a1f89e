//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"runtime/debug"
	"testing"
	"time"

	"seedbed.example/sim"
)

// recurse makes a step at each level, so that the stack grows inside of that step.
func recurse(levels int, step func()) {
	if levels > 0 {
		step()
		recurse(levels-1, step)
	}
}

// A goroutine can't be ended while it holds a lock of the runtime, and a stack may pass its limit just then.
func TestStackOverflowsInsideOfTheRuntime(t *testing.T) {
	const levels = 50_000 // they need between one and two megabytes
	for name, prepare := range map[string]func() (step func()){
		"allocator": func() func() {
			objects := make([]*[64]byte, 1)
			return func() { objects[0] = new([64]byte) }
		},
		"channel": func() func() {
			ticks := make(chan int)
			go func() {
				for i := range levels {
					time.Sleep(time.Microsecond) // so that the receiver has to wait
					ticks <- i
				}
			}()
			return func() { <-ticks }
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := sim.NewWorld(sim.Options{})
			defer w.Close()
			w.Machine("server", func() {
				debug.SetMaxStack(1 << 20)
				recurse(levels, prepare())
				time.Sleep(time.Hour) // a system call would notice the large stack too
			})
			w.RunFor(time.Minute)
			contains(t, fmt.Sprint(w.Violations()), "stack overflow in seedbed.example/sim/machinetest.recurse")
		})
	}
}
