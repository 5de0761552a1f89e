//go:build linux && slow

package outside

import (
	"path/filepath"
	"testing"
)

func TestGuideToScripts(t *testing.T) {
	p := readPage(t, "docs/guides/scripts.md")
	code := only(t, p.code(), 2)
	checkExcerpt(t, p, code[1], read(t, clone()+"/examples/ledger/script_test.go"))
	dir := registerModule(t)
	p.run(t, dir, "go doc *", 0, "never skips a call")

	useNetworkFaults(t, dir)
	p.shows(t, "SEEDBED_WRITE_TEST=", run(t, dir, "go test", 1, "As a test: "))
	p.run(t, dir, "SEEDBED_WRITE_TEST=*", 0, "is written")
	run(t, dir, "go test -run TestRegisterLinearizability", 1, "the script fails", `linearizability: client \d+ read`)

	const head = `package register
import ("testing"; "seedbed.example/sim"; "seedbed.example/sim/history"; "seedbed.example/simtest")
`
	write(t, filepath.Join(dir, "script_test.go"), head+code[0])
	run(t, dir, "go test -run TestLateDuplicate -artifacts", 1, `client 1 read "old"`, `Page: .*\.html`)
	run(t, dir, installDelve, 0)
	inDelve(t, dir, "SEEDBED_DEBUG=2 go test -run TestLateDuplicate -timeout 0", "next\nprint in\n", 1, `Value: "old"`)
	p.take(t, "go test -v") // the tests of simtest see what it says about a refusal
}
