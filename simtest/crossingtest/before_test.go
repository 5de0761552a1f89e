//go:build linux && (amd64 || arm64) && (long || slow)

package crossingtest

import (
	"slices"
	"testing"

	"seedbed.example/internal/dev/slow"
)

// This is the first test of the package, by the name of its file. Any test before it would run twice.
func TestEachWayJudgesRealCodeAlike(t *testing.T) {
	// The first machine makes this binary start again with the patched runtime, which the children need.
	first := pairsOfRealCode[0]
	change{}.search(t, first.scenario(variant{}), "", 1)

	for _, p := range slow.Or([]pair{first}, pairsOfRealCode) {
		t.Run(p.name, func(t *testing.T) { tryWays(t, p, slices.Concat(verdictWays, slow.Or(nil, writtenWays))) })
	}
}
