package main

import (
	"path/filepath"
)

// This file measures runs.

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
