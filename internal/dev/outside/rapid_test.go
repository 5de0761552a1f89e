//go:build linux && slow

package outside

import (
	"crypto/rand"
	"path/filepath"
	"testing"
)

const drawingTest = `package drawing

import (
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestDrawing(t *testing.T) {
	simtest.Rapid(t, func(rt *rapid.T, w *sim.World) { w.Examined("draws", rapid.IntRange(1, 9).Draw(rt, "number")) })
}
`

// drawingModule returns the directory of a module with that test, which has passed once.
func drawingModule(t *testing.T) string {
	dir := emptyDirectory(t)
	write(t, filepath.Join(dir, "drawing_test.go"), drawingTest)
	run(t, dir, `go mod init example.test/drawing
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed; go mod tidy
		go test -vet=off .`, 0)
	return dir
}

func TestNoCachedResultAnswersForAVariableOfRapid(t *testing.T) {
	dir := drawingModule(t)
	const cached = `\(cached\)`
	test := " go test -vet=off -skip " + rand.Text() + " ." // so that the cache has no result from an earlier day
	for _, setting := range []string{
		"CHECKS=200", "STEPS=5", "FAILFILE=none.fail", "NOFAILFILE=true", "SEED=7",
		"LOG=true", "V=true", "DEBUG=true", "DEBUGVIS=true", "SHRINKTIME=1s",
	} {
		run(t, dir, test, 0) // the cache knows only the inputs of the last run
		run(t, dir, test, 0, cached)
		run(t, dir, "RAPID_"+setting+test, 0, "!"+cached)
	}
}

// A user's module may select a later rapid, whose unexported fields have other names.
func TestRapidWithOtherFieldsIsRefused(t *testing.T) {
	dir := drawingModule(t)
	run(t, dir, `cp -r "$(go list -m -f '{{.Dir}}' pgregory.net/rapid)" _original; chmod -R u+w _original`, 0)
	for _, field := range []string{"rawLog", "draws", "buf", "ctx"} {
		t.Run(field, func(t *testing.T) {
			run(t, dir, `rm -rf _rapid; cp -r _original _rapid; gofmt -w -r '`+field+` -> renamed' _rapid/*.go
				go mod edit -replace pgregory.net/rapid=./_rapid; go test -vet=off .`, 1, "go get pgregory.net/rapid@v")
		})
	}
}
