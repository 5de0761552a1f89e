package main

import (
	"fmt"
	"path/filepath"
)

// This file measures the goals for runs.

// benchmark returns a function that runs a benchmark of a test binary, and returns the numbers of a pattern.
func (w *workspace) benchmark(dir, binary, name, length, pattern string) func() ([]float64, error) {
	return func() ([]float64, error) {
		f, err := w.run(dir, 0, nil, binary, "-test.run=^$", "-test.bench="+name, "-test.benchtime="+length)
		if err != nil {
			return nil, err
		}
		return f.numbers(pattern)
	}
}

// both makes a pair of a function that returns the value and its baseline.
func both(measure func() ([]float64, error)) pair {
	return func() (float64, float64, error) {
		numbers, err := measure()
		if err != nil {
			return 0, 0, err
		}
		return numbers[0], numbers[1], nil
	}
}

func delivery(w *workspace) (pair, error) {
	binary := filepath.Join(w.root, "sim.test")
	_, err := w.run(".", 0, nil, "go", "test", "-c", "-o", binary, "./sim")
	const pattern = `(?s)BenchmarkDeliver\b.*?(\S+) ns/op.*BenchmarkDeliverFloor.*?(\S+) ns/op`
	return both(w.benchmark("sim", binary, "^BenchmarkDeliver(Floor)?$", "1s", pattern)), err
}

func etcdOnMachines(w *workspace) (pair, error) {
	const dir, pattern = "integrations/etcd", `(?s)BenchmarkEtcd\b.*?(\S+) cpu-ms/op.*EtcdFloor.*?(\S+) cpu-ms/op`
	binary, err := w.tests(dir)
	return both(w.benchmark(dir, binary, "^BenchmarkEtcd(Floor)?$", "3x", pattern)), err
}

func raftAsPrograms(w *workspace) (pair, error) {
	const dir, pattern = "integrations/raft", `(\S+) machines-cpu-ms/run\s+(\S+) programs-cpu-ms/run`
	binary, err := w.tests(dir)
	reversed := both(w.benchmark(dir, binary, "Programs/crash", "1x", pattern))
	return func() (float64, float64, error) {
		machines, programs, err := reversed()
		return programs, machines, err
	}, err
}

// runsOf measures the runs per CPU second of a hunt. Today's runs must not have fewer events.
func runsOf(scenario string, seeds int) func(*workspace) (pair, error) {
	return func(w *workspace) (pair, error) {
		commands, err := w.commands(today, released)
		return func() (float64, float64, error) {
			var rates, events [2]float64
			for i, command := range commands {
				f, err := w.run(w.root, 0, nil, command, "hunt", scenario, "--faults=swarm", "--format=json",
					fmt.Sprint("--seeds=", seeds))
				if err != nil {
					return 0, 0, err
				}
				numbers, err := f.numbers(`"events": *(\d+)`)
				if err != nil {
					return 0, 0, err
				}
				rates[i], events[i] = float64(seeds)/f.cpu, numbers[0]
			}
			if events[0] < 0.99*events[1] {
				return 0, 0, fmt.Errorf("the runs have %.0f events, and %.0f in the release", events[0], events[1])
			}
			return rates[0], rates[1], nil
		}, err
	}
}
