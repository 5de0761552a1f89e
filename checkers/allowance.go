package checkers

import (
	"context"
	"math"

	"seedbed.example/sim/history"
)

// An allowance is the work and the memory that all questions of a check may take together. Both are
// counted, not measured, so they end at the same point on every computer.
type allowance struct {
	ctx    context.Context
	work   int64 // what is left; one unit is about one step of a model with short values
	memory int64 // bytes that Porcupine may keep for one question
}

const (
	// searchMemory is the memory of an allowance whose work is limited.
	searchMemory = 400 << 20
	// bytesPerUnit is how many bytes are copied, compared or hashed for one unit of work.
	bytesPerUnit = 128
)

// unlimited returns an allowance that ends only with ctx.
func unlimited(ctx context.Context) *allowance { return &allowance{ctx, math.MaxInt64, math.MaxInt64} }

func limited(ctx context.Context, work int64) *allowance { return &allowance{ctx, work, searchMemory} }

// spend counts some steps, and the bytes that they handle.
func (a *allowance) spend(steps, bytes int) { a.work -= int64(steps) + int64(bytes/bytesPerUnit) }

// expired reports whether the check must end.
func (a *allowance) expired() bool { return a.work <= 0 || a.ctx.Err() != nil }

// sizeOf returns the bytes of a state or an answer, as far as they are known.
func sizeOf(v any) int {
	switch v := v.(type) {
	case history.Input:
		return len(v.Value)
	case history.Output:
		return len(v.Value)
	case string:
		return len(v)
	default:
		return 0
	}
}
