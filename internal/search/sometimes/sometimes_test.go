package sometimes_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/search/sometimes"
)

var sources = map[string]string{
	"go.mod": "module example.com/m",
	"store/store.go": `package store
		import (
			"example.com/m/internal/log-v2"
			other "example.com/m/sdk"
			"example.com/more"
		)
		const named = "by a constant"
		var changing = "by a variable"
		type Node[T any] struct{ log *log.Log }
		func (n *Node[T]) Receive() {
			n.env.Sometimes("in a method", true)
			n.env.Sometimes(named, true)
			n.env.Sometimes(changing, true)
			n.env.Sometimes("made of " + data, true)
			n.unused()
			n.Reachable("of another library", nil)
			other.Check()
			more.Check()
		}
		func Receive() { env.Sometimes("in a function with the name of a method", true) }
		func unused()  { env.Sometimes("in a function that nothing calls", true) }`,
	"store/store_test.go": `package store_test
		import "example.com/m/store"
		func TestNode(t *testing.T)  { simtest.Run(t, 100, world) }
		func world(w *sim.World)     { _ = new(store.Node[int]); world(w) }
		func TestOther(t *testing.T) { w.Sometimes("of another world", true) }
		var _ = func() { w.Sometimes("of nobody", true) }`,
	"store/broken.go": "package",
	"internal/log-v2/log.go": `package log
		type Log struct{}
		func (Log) Cut() { env.Sometimes("in another package", true) }`,
	"internal/log-v2/log_test.go": `package log
		func (Log) check() { env.Sometimes("in the tests of another package", true) }`,
	"sdk/sdk.go": `package sdk
		import "github.com/antithesishq/antithesis-sdk-go/assert"
		func Check() {
			assert.Sometimes(true, "Sometimes of the SDK", nil)
			assert.Reachable("Reachable of the SDK", nil)
		}`,
}

func TestCallsAreThoseToWhichATestLeads(t *testing.T) {
	files := make(fstest.MapFS)
	for name, text := range sources {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	root := t.TempDir()
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	for test, want := range map[string][]string{
		"TestNode": {
			"Reachable of the SDK at ../sdk/sdk.go:5",
			"Sometimes of the SDK at ../sdk/sdk.go:4",
			"by a constant at store.go:12",
			"in a method at store.go:11",
			"in another package at ../internal/log-v2/log.go:3",
		},
		"TestOther":   {"of another world at store_test.go:5"},
		"TestMissing": nil,
	} {
		var got []string
		for _, call := range sometimes.Calls(filepath.Join(root, "store"), "example.com/m/store", test) {
			got = append(got, fmt.Sprintf("%s at %s:%d", call.Name, call.File, call.Line))
		}
		if strings.Join(got, "\n") != strings.Join(want, "\n") {
			t.Errorf("%s has the calls %q, want %q", test, got, want)
		}
	}
}

func TestNoSourceHasNoCalls(t *testing.T) {
	calls := sometimes.Calls(filepath.Join(t.TempDir(), "gone"), "example.com/m/store", "TestNode")
	if len(calls) > 0 {
		t.Errorf("got %v", calls)
	}
}
