//go:build linux && (long || slow)

package schedules

import (
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"
)

// BenchmarkSeed compares the CPU time of a seed with that of a run of go test -count, without the overlay.
func BenchmarkSeed(b *testing.B) {
	const runs = 1000
	searched, stock := build(b, "ordinary"), filepath.Join(b.TempDir(), "stock.test")
	if output, err := exec.Command("go", "test", "-c", "-o="+stock,
		"./testdata/ordinary").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, output)
	}
	for _, name := range []string{"Pool", "Cache", "HTTP"} {
		b.Run(name, func(b *testing.B) {
			searched.Args = []string{"-test.run=" + name}
			var ours, baseline time.Duration
			for b.Loop() {
				ours += cpuOf(b, func() {
					if test := searchAll(b, &Search{Binary: searched, Seeds: runs})["Test"+name]; test.Runs != runs {
						b.Fatalf("got %+v, want %d runs", test, runs)
					}
				})
				baseline += cpuOf(b, func() {
					if err := exec.Command(stock, "-test.run="+name,
						"-test.count="+strconv.Itoa(runs)).Run(); err != nil {
						b.Fatal(err)
					}
				})
			}
			b.ReportMetric(float64(ours)/float64(b.N*runs), "ns/op")
			b.ReportMetric(float64(baseline)/float64(b.N*runs), "baseline-ns/op")
			b.ReportMetric(float64(ours)/float64(baseline), "ratio")
		})
	}
}

// cpuOf returns the CPU time of a function and of the processes for which it has waited.
func cpuOf(b *testing.B, f func()) time.Duration {
	used := func() (sum time.Duration) {
		for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
			var usage syscall.Rusage
			if err := syscall.Getrusage(who, &usage); err != nil {
				b.Fatal(err)
			}
			sum += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
		}
		return sum
	}
	before := used()
	f()
	return used() - before
}
