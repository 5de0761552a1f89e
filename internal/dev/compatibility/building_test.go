//go:build long || slow

package compatibility_test

import (
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

func latestRelease(t *testing.T) string {
	releases := compatibility.Releases(t, root)
	return releases[len(releases)-1]
}

func TestFilesWithCodeOfTheLatestReleaseOpen(t *testing.T) {
	latest := latestRelease(t)
	openAll(t, buildingOpeners, func(commit string) bool { return commit == latest })
}
