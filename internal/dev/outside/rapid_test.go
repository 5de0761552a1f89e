//go:build linux && slow

package outside

import (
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

// A user's module may select a later rapid, whose unexported fields have other names.
func TestRapidWithOtherFieldsIsRefused(t *testing.T) {
	dir := emptyDirectory(t)
	write(t, filepath.Join(dir, "drawing_test.go"), drawingTest)
	run(t, dir, `go mod init example.test/drawing
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed; go mod tidy
		cp -r "$(go list -m -f '{{.Dir}}' pgregory.net/rapid)" _original; chmod -R u+w _original
		go test -vet=off .`, 0)
	for _, field := range []string{"rawLog", "draws", "buf", "ctx"} {
		t.Run(field, func(t *testing.T) {
			run(t, dir, `rm -rf _rapid; cp -r _original _rapid; gofmt -w -r '`+field+` -> renamed' _rapid/*.go
				go mod edit -replace pgregory.net/rapid=./_rapid; go test -vet=off .`, 1, "go get pgregory.net/rapid@v")
		})
	}
}
