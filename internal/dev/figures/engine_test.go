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

func TestRowSaysWhetherItsBudgetIsMet(t *testing.T) {
	measured := map[key]float64{{"A", "sec/op"}: 20e-9, {"B", "sec/op"}: 10e-9, {"A", "runs/s"}: 200}
	for want, f := range map[string]figure{
		"30 ns: met":                         {unit: "sec/op", budget: 30e-9},
		"15 ns: **missed**":                  {unit: "sec/op", budget: 15e-9},
		"1.5 times the baseline: **missed**": {unit: "sec/op", floor: "B", ratio: 1.5},
		"100 runs/s: met":                    {unit: "runs/s", budget: 100},
		"300 runs/s: **missed**":             {unit: "runs/s", budget: 300},
		"":                                   {unit: "runs/s"},
	} {
		f.benchmark = "A"
		if row, err := f.row(measured); err != nil || row[4] != want {
			t.Errorf("got %q, %v, want the budget %q", row, err, want)
		}
	}
}
