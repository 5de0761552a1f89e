package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestBenchmarksOfTheTableExist(t *testing.T) {
	var source strings.Builder
	for _, dir := range append(benchmarkPackages, floorsModule) {
		files, err := filepath.Glob(filepath.Join("..", "..", "..", filepath.FromSlash(dir), "*_test.go"))
		if err != nil || files == nil {
			t.Fatalf("%s has no tests: %v", dir, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			source.Write(text)
		}
	}
	for _, name := range functions() {
		if !strings.Contains(source.String(), "func Benchmark"+name+"(") {
			t.Errorf("no package has Benchmark%s", name)
		}
	}
}

func TestMediansOfBenchmarks(t *testing.T) {
	measured, err := medians([]byte("BenchmarkQueue/100-floor-8 10 30 ns/op\nBenchmarkQueue/100-floor-8 10 10 ns/op\nBenchmarkQueue/100-floor-8 10 20 ns/op\n"))
	if err != nil || measured[key{"Queue/100-floor", "sec/op"}] != 20e-9 {
		t.Errorf("got %v, %v", measured, err)
	}
}
