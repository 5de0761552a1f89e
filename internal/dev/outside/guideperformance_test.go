//go:build linux && slow

package outside

import (
	"os"
	"testing"
)

const requireSeedbed = "go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed " +
	"-tool seedbed.example/cmd/simtest"

func TestGuideToPerformance(t *testing.T) {
	p := readPage(t, "docs/guides/performance.md")
	code := only(t, p.code(), 3)
	t.Run("program", func(t *testing.T) { benchmarkProgram(t, p, code[2]) })

	dir := emptyDirectory(t)
	run(t, dir, "cp ../seedbed/examples/ledger/*.go .; go mod init example.com/ledger; "+requireSeedbed+"; go mod tidy", 0)
	checkExcerpt(t, p, code[0], read(t, dir+"/cost_test.go"))
	checkExcerpt(t, p, code[1], read(t, dir+"/cost_test.go"))
	p.run(t, dir, "go doc *", 0, "recovery-ns")
	p.run(t, dir, "go install *", 0)

	const oneCore = "export GOMAXPROCS=1; "
	run(t, dir, "export GOMAXPROCS=2; "+p.take(t, "go test * > old.txt"), 0)
	run(t, dir, oneCore+p.take(t, "go test * > new.txt"), 0)
	run(t, dir, "sed -i -E 's/^(Benchmark[A-Za-z]+)/\\1-2/' new.txt; benchstat old.txt new.txt", 0, `~ \(p=1.000`, `!p=0\.`)

	const send, sync = "\tr.broadcast(Prepare{r.view, r.log.Last(), r.commit, m})\n", "\tr.persist(record{Entry: &m})\n"
	replace(t, dir+"/replica.go", send+sync, sync+send)
	run(t, dir, "export GOMAXPROCS=2; "+p.take(t, "go test * > new.txt"), 0)
	p.shows(t, "p50-latency-sec", run(t, dir, "benchstat old.txt new.txt", 0))
	replace(t, dir+"/replica.go", sync+send, send+sync)

	replace(t, dir+"/replica.go", "const few = 3", "const few = 1000")
	p.shows(t, "far beyond", p.run(t, dir, "go test -run SlowBackup", 1, "the message Prepare multiplies", "Saved:"))
	replace(t, dir+"/replica.go", "const few = 1000", "const few = 3")
	run(t, dir, "go test -run SlowBackup -v", 0, "passes: its run holds", "20 runs kept to the budget")
}

func benchmarkProgram(t *testing.T, p *page, benchmark string) {
	dir := emptyDirectory(t)
	if err := os.CopyFS(dir+"/cmd/server", os.DirFS("testdata/notes")); err != nil {
		t.Fatal(err)
	}
	const header = `package notes
		import ("testing"; "time"; "seedbed.example/network"; "seedbed.example/scenarios"; "seedbed.example/scenarios/web"
			"seedbed.example/sim"; "seedbed.example/simtest")
		`
	write(t, dir+"/notes_test.go", header+benchmark)
	run(t, dir, "go mod init example.com/notes; "+requireSeedbed+"; go mod tidy", 0)
	results := p.take(t, "go tool simtest *") + " > results.txt; cat results.txt" // without the progress of the build
	run(t, dir, results, 0, `(?m)(^BenchmarkNotes.* 0\.5\d* fsyncs/op.* p99-latency-ns.*\n){10}`, "!ns/op")
}
