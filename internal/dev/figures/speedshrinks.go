package main

import (
	"fmt"
	"os"
	"path/filepath"
)

// This file measures the goals for shrinks, in real time.

// shrinkPair makes a pair of a function that shrinks a failure with today's code (0) or the baseline (1). It returns
// the seconds, faults and operations. Today's result must be as small.
func shrinkPair(shrink func(side int) ([]float64, error)) pair {
	return func() (float64, float64, error) {
		now, err := shrink(0)
		if err != nil {
			return 0, 0, err
		}
		before, err := shrink(1)
		if err != nil {
			return 0, 0, err
		}
		if now[1] > before[1] || now[2] > before[2] {
			err = fmt.Errorf("the result has %v faults and operations, and that of the baseline %v", now[1:], before[1:])
		}
		return now[0], before[0], err
	}
}

func shrinkStaleRead(w *workspace) (pair, error) {
	commands, err := w.commands(today, released)
	return shrinkPair(func(side int) ([]float64, error) {
		f, err := w.run(w.root, 1, nil, commands[side], "hunt", "raft", "--mistake=raft.staleLeaderRead",
			"--faults=network", "--format=json")
		if err != nil {
			return nil, err
		}
		n, err := f.numbers(`(?s)"after".*?"faults": *(\d+).*?"operations": *(\d+).*?"wallSeconds": *([\d.]+)`)
		if err != nil {
			return nil, err
		}
		return []float64{n[2], n[0], n[1]}, nil
	}), err
}

// shrinkInTest runs a test that fails. The subtest of the failing seed lasts from the end of the hunt to the report.
func (w *workspace) shrinkInTest(dir, test string, env []string, flags ...string) ([]float64, error) {
	if err := os.RemoveAll(filepath.Join(dir, "testdata", "seedbed", test)); err != nil {
		return nil, err
	}
	f, err := w.run(dir, 1, env, append([]string{"go", "test", "-vet=off", "-run=^" + test + "$"}, flags...)...)
	if err != nil {
		return nil, err
	}
	return f.numbers(`(?s)/seed=\d+ \(([\d.]+)s\).*Shrunk from \d+ faults and \d+ operations to (\d+) and (\d+)`)
}

// shrinkLostFile shrinks a known failure of hashicorp/raft: it panics if a crash loses the name of a new file.
func shrinkLostFile(w *workspace) (pair, error) {
	trees, err := w.trees(today, released)
	return shrinkPair(func(side int) ([]float64, error) {
		return w.shrinkInTest(filepath.Join(trees[side], "integrations", "raft"), "TestCrashes", nil, "-strict")
	}), err
}

func shrinkDualWrite(w *workspace) (pair, error) {
	trees, err := w.trees(today, beforeWorkers)
	return shrinkPair(func(side int) ([]float64, error) {
		dir := filepath.Join(trees[side], "examples", "postgres")
		return w.shrinkInTest(dir, "TestOrders", []string{"BUG=dualwrite"})
	}), err
}
