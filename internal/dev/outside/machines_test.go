//go:build linux

package outside

import (
	"strings"
	"testing"
)

// storeTest is the test of examples/logstore, as a reader would write it for a module of their own.
const storeTest = `
func TestStore(t *testing.T) {
	simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup {
		w.Machine("store", logstore.Main)
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect},
			Faults:   "crash",
			Check:    scenarios.Linearizable(w, "register"),
		}
	})
}
`

// fragments is a test with the short blocks of docs/reference/machines.md, which go in place of the comments.
const fragments = `
func TestFragments(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		// disk
		w.Machine("store", Main)
		// client
		return scenarios.Setup{Faults: "calm"}
	})
}

var logstore = struct{ Main func() }{Main}

func connect(p *sim.Process) scenarios.Store { return client{p} }

func get(url string) (string, error) { return send(http.MethodGet, "") }
`

func TestBuildAsTheReferenceOfMachinesSays(t *testing.T) {
	p := readPage(t, "docs/reference/machines.md")
	code := only(t, p.code(), 4)
	checkExcerpt(t, p, code[3], strings.ReplaceAll(read(t, clone()+"/sim/buggify/buggify.go"), "//", ""))

	// This replays the failure that TestREADME has saved, if that has run.
	run(t, clone(), p.take(t, "cd examples/logstore")+"\n"+p.take(t, "go tool simtest"), 1, "log corrupt")

	run(t, clone(), "rm -r examples/logstore/testdata", 0)

	// The example is a library, and each hunt takes half a minute, so the module of the reader is only a program.
	dir := emptyDirectory(t)
	withCommand := "func withCommand(w *sim.World) {\n" + code[0] + "}\n"
	ownStore(t, dir, storeTest+withCommand+strings.NewReplacer("// client", code[1], "// disk", code[2]).Replace(fragments))
	makeMain(t, dir)
	run(t, dir, "go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed; go mod tidy", 0)
	p.run(t, dir, "go mod edit -tool *", 0)
	p.run(t, dir, "go tool simtest", 1, "FAIL: TestStore", "log corrupt", "!binary again")
	p.run(t, dir, "go test", 1, "FAIL: TestStore", "log corrupt", "!FAIL: TestFragments")
	p.run(t, dir, "go test -json", 1, `"Action":"fail","Package":"[^"]+","Test":"TestStore"`)
	p.run(t, dir, "seedbed test", 1, "log corrupt")
	p.run(t, dir, "seedbed test -ldflags=-s=false", 1, "log corrupt", "!building this binary again")
	run(t, dir, p.take(t, "go test -cpuprofile")+" cpu.prof || [ $? = 1 ]; test -s cpu.prof", 0, "log corrupt")
	run(t, dir, p.take(t, "go test -c")+"; ./store.test", 1, "log corrupt")
	run(t, dir, p.take(t, "seedbed test -c")+"; PATH= ./store.test", 1, "log corrupt")
}
