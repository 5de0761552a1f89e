//go:build long || slow

package compatibility_test

import (
	"slices"
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

// earlierReleases returns all but the latest.
func earlierReleases(t *testing.T) []string {
	releases := compatibility.Releases(t, root)
	return releases[:len(releases)-1]
}

// This has the latest release, and the commits that only stand for a version of a format.
func TestFrozenFilesWithCodeOpen(t *testing.T) {
	earlier := earlierReleases(t)
	openAll(t, buildingOpeners, func(commit string) bool { return !slices.Contains(earlier, commit) })
}
