//go:build slow

package compatibility_test

import (
	"slices"
	"testing"
)

func TestFilesWithCodeOfEarlierReleasesOpen(t *testing.T) {
	earlier := earlierReleases(t)
	openAll(t, buildingOpeners, func(commit string) bool { return slices.Contains(earlier, commit) })
}
