package cli

import (
	"context"
	"io"
	"runtime"
	"testing"
	"weak"

	"seedbed.example/internal/teach/bundled"
)

// Machines have their own copies of all that package variables lead to. A copy of the context would undo half of its
// cancellation, which panics.
func TestNoPackageVariableLeadsToTheContext(t *testing.T) {
	type key struct{}
	value := new([64]byte)
	kept := weak.Make(value)
	ctx := context.WithValue(context.Background(), key{}, value)
	if code := execute(ctx, bundled.All(), []string{"list"}, io.Discard, io.Discard); code != exitHolds {
		t.Fatalf("exit code %d", code)
	}
	if runtime.GC(); kept.Value() != nil {
		t.Error("the context is still reachable")
	}
}
