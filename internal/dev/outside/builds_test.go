//go:build linux

package outside

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// program returns a module with the package main of testdata/program.
func program(t *testing.T, module string) string {
	dir := emptyDirectory(t)
	if err := os.CopyFS(dir, os.DirFS("testdata/program")); err != nil {
		t.Fatal(err)
	}
	run(t, dir, "go mod init "+module+`
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed
		go mod tidy`, 0)
	return dir
}

const (
	fails   = "server .* panicked: on purpose"
	refused = "no machines: this binary lacks .* can't be built again"

	sameVersion = "(?s)building this binary again.*version 7" // the first binary prints it too

	simtest = "go run seedbed.example/cmd/simtest "

	withC = `export CGO_ENABLED=1; mkdir c
		printf 'package c\n// static void f(void) {}\nimport "C"\nfunc F() { C.f() }' >c/c.go
		echo 'package main; import ("testing"; "example.com/p/c"; "seedbed.example/scenarios"
			"seedbed.example/sim"; "seedbed.example/simtest")
			func TestCallsC(t *testing.T) { simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
			w.Machine("server", c.F); return scenarios.Setup{Faults: "calm"} }) }' >c_test.go
		`
)

// A test with machines builds itself again. The new binary must be the same test, or there must be an error.
func TestBuildAgainForMachines(t *testing.T) {
	for name, test := range map[string]struct {
		script string
		code   int
		want   string
	}{
		"main":               {"go test -run Fails", 1, fails},
		"holds":              {"go test -count=1 -run Holds .", 0, "ok"},
		"files":              {"go test -run Fails machine_test.go", 1, fails},
		"from elsewhere":     {"dir=$PWD; cd /; go -C $dir test -run Fails .", 1, fails},
		"exec":               {"go test -exec 'timeout 1h' -run Fails", 1, fails},
		"changed process":    {"go test -run ChangesItsProcess", 1, fails},
		"inherited variable": {"SEEDBED_INTERNAL_RESTARTED=yes go test -run Fails", 1, fails},
		"changed directory": {`mkdir away
			echo 'package away; import "os"; func init() { os.Chdir("..") }' >away/away.go
			echo 'package main; import ("os"; "testing"; _ "example.com/p/away")
				func TestMain(m *testing.M) { os.Chdir("seedbed"); m.Run() }
				func TestWhere(t *testing.T) { dir, _ := os.Getwd(); t.Error(dir) }' >where_test.go
			go test -run 'Holds|Where'`, 1, "(?s)building this binary again.*where_test.go:3: \\S*/seedbed\n"},

		"linker flags": {"go test -ldflags '-s -w -X example.com/p.version=7' -run 'Holds|Version'", 1, sameVersion},
		"unrecorded linker flags": {"CGO_ENABLED=0 GOFLAGS=\"$GOFLAGS -trimpath '-ldflags=-s -X example.com/p.version=7'\" " +
			"go test -run 'Holds|Version'", 1, sameVersion},
		"trimmed paths": {"CGO_ENABLED=0 go test -trimpath -ldflags=-X=example.com/p.version=7 -run 'Once|Version'", 1,
			sameVersion + ".*can: machine_test.go:"},
		"tags": {`echo '//go:build extra' >tag_test.go
			echo 'package main; func init() { version = "7" }' >>tag_test.go
			go test -tags extra -run 'Holds|Version'`, 1, sameVersion},
		"other go.mod": {`cp go.mod other.mod; cp go.sum other.sum; go mod edit -droprequire seedbed.example
			go test -count=1 -modfile other.mod -run Fails .`, 1, fails},
		"coverage": {"go test -covermode=count -coverpkg=seedbed.example/simtest -coverprofile=c.out -run Holds\n" +
			"cat c.out", 0, "mode: count\nseedbed.example/simtest"},
		"own overlay": {`echo '{"Replace": {"main_test.go": ""}}' >o.json; go test -overlay o.json -run Holds`, 1,
			refused + ".*-overlay=o.json"},
		"test that needs cgo": {`echo '//go:build cgo' >z_test.go
			echo 'package main_test; import "testing"; func TestC(t *testing.T) { t.Fail() }' >>z_test.go
			CGO_ENABLED=1 go test -run 'Holds|TestC$'`, 1, "(?s)building this binary again.*FAIL: TestC "},
		"linked C code": {withC + "go test -count=1 -run Holds .", 0, "ok"},
		"called C code": {withC + "go test -run CallsC", 1, "(?s)unknown: .*server calls C code"},
		"coverage of machines": {`mkdir lib; echo 'package lib; func Used() { print() }' >lib/lib.go
			echo 'package main; import ("testing"; "example.com/p/lib"; "seedbed.example/sim")
				func TestUsed(t *testing.T) {
				w := sim.NewWorld(sim.Options{}); w.Machine("a", lib.Used); w.Machine("b", lib.Used); w.RunFor(1e9); w.Close()
				}' >used_test.go
			go test -covermode=count -coverpkg=./... -coverprofile=c.out -run Used; cat c.out`, 0, `lib/lib.go:\S+ 1 2\n`},

		"compiled":            {"go test -c -o x; ./x -test.run Fails", 1, fails},
		"compiled, elsewhere": {"go test -c -o x; cd ../seedbed/clock; $OLDPWD/x -test.run Holds", 1, refused},
		"compiled, outdated": {"go test -c -o x; sed -i 's/panic(\"on/print(\"on/' machine_test.go\n" +
			"./x -test.run Fails", 1, refused + ".*give another binary"},
		"compiled by seedbed": {"seedbed test -c -o x; mkdir d; cd d; PATH= ../x -test.run Fails", 1, fails},

		"run":       {"go run -ldflags=-X=main.version=7 . simulate -race", 0, `2020 version 7 arguments \[-race]`},
		"run files": {"go run main.go simulate x.go", 0, `year 2020 .* \[x.go]`},
		"interrupted": {`echo 'package main; import ("os"; "os/signal"); func init() { signal.Notify(make(chan os.Signal)) }' >s.go
			go build -o x; mkfifo err; ./x simulate 2>err &
			{ read -r building; kill $!; cat; } <err; wait $!`, 143, "interrupted while building"},
		"built in a repository": {`git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a
			export GOFLAGS="$GOFLAGS -buildvcs=true"; go build -o x; ./x simulate`, 0, "year 2020"},

		"simtest": {simtest + "-run Fails 2>&1 | tee out; ! grep 'binary again' out", 0,
			"(?s)" + fails + ".*From seed: SEEDBED_SEED=0 SEEDBED_SEED_HASH=[0-9a-f]{8} go run seedbed.example/cmd/simtest -run"},
		"simtest with flags": {simtest + "-ldflags '-s -X example.com/p.version=7' -run 'Holds|Version' | tee out\n" +
			"! grep 'binary again' out", 0, "version 7"},
		"simtest with C code": {withC + simtest + "-run CallsC", 1,
			"(?s)binary again, with pure Go packages.*unknown: .*server calls C code"},
		"simtest, compiled": {simtest + "-c -o x; mkdir d; cd d; PATH= ../x -test.run Fails", 1, fails},
		"simtest, own overlay": {`echo '{"Replace": {}}' >o.json; ` + simtest + "-overlay o.json -run Holds", 1,
			refused + ".*-overlay=o.json"},

		"seedbed test":     {"seedbed test -run Fails", 1, fails},
		"seedbed env":      {`eval "$(seedbed env)"; go test -count=1 -run Holds .`, 0, "ok"},
		"seedbed stripped": {"seedbed test -count=1 -ldflags='-s -w' -run Holds .", 0, "ok"},
		"seedbed pie":      {"seedbed test -count=1 -buildmode=pie -ldflags=-s=false -run Holds .", 0, "ok"},
		"seedbed search": {"seedbed test -seeds 3 -run 'Holds|Plain' || true", 0,
			"TestHolds.* it waits for a simulated machine"},

		"C code":      {"CGO_ENABLED=1 seedbed test -ldflags=-s=false -run User", 1, "server calls C code"},
		"shared Once": {"go test -run Once", 1, "server starts another program"},
	} {
		if testing.Short() && (strings.Contains(test.script, "-trimpath") || strings.Contains(test.script, "=pie")) {
			continue // these flags compile the standard library again
		}
		t.Run(name, func(t *testing.T) {
			run(t, program(t, "example.com/p"), test.script, test.code, test.want, "!the real program runs", "!nil pointer")
		})
	}
}

func TestBuildWithASavedScheduleBesideMachines(t *testing.T) {
	dir := program(t, "example.com/p")
	const test = "go test -count=1 -run 'Holds|Counter' ."
	run(t, dir, `from=../seedbed/testdata/released/ebdbc4f/schedules
		sed 's/^package counter/package main/' $from/counter_test.go >z_test.go
		`+test, 0)
	run(t, dir, `mkdir -p testdata/seedbed
		cp -r ../seedbed/testdata/released/435a3a63/schedules/testdata/seedbed/TestCounter testdata/seedbed
		`+test, 1, "got 1, want 2", "0.schedule")
}

func TestBuildInAPathThatEndsLikeATest(t *testing.T) {
	dir := program(t, "example.com/p.test")
	run(t, dir, "go test -run Fails", 1, fails)
	run(t, dir, "go run . simulate", 0, "year 2020")
	write(t, filepath.Join(dir, "lib.test", "lib_test.go"), read(t, "testdata/program/machine_test.go"))
	run(t, dir, "sed -i 's/package main_test/package lib/' lib.test/*.go; go test -run Fails ./lib.test", 1, fails)
}
