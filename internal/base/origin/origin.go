// Package origin records where a failure was saved, and says what it means if that passes elsewhere.
//
// A seed is nearly always the same run on amd64 and arm64. But a replay can't tell a fix from one of the exceptions, so
// only the platform that has saved a failure calls it fixed.
package origin

import (
	"cmp"
	"fmt"
	"os"
	"runtime"
	"strings"

	"golang.org/x/sys/cpu"

	"seedbed.example/internal/base/variables"
)

// An Origin is where a run was made. Older files have the zero value.
type Origin struct {
	Platform string // see [Platform]
	Sources  string // see [Sources]
}

// Platform returns this one, such as "linux/amd64", with those of its peculiarities that change runs.
func Platform() string { return PlatformFor(runtime.GOARCH) }

// PlatformOfNodes is this one for a run without real code. Only its architecture can change such a run: arm64 fuses
// floating-point operations and converts overflows in another way, and an int may have 32 bits.
const PlatformOfNodes = runtime.GOOS + "/" + runtime.GOARCH

// ForeignToNodes reports whether a run of nodes is known to come from another architecture.
func (o Origin) ForeignToNodes() bool {
	_, architecture, known := strings.Cut(o.Platform, "/")
	return known && architecture != runtime.GOARCH
}

// PlatformFor is [Platform] for another binary on this computer, which an emulator may run.
func PlatformFor(architecture string) string {
	platform := runtime.GOOS + "/" + architecture
	if architecture == "arm64" && os.Getenv(variables.LikeAMD64) == "0" {
		platform += "+unlike-amd64"
	}
	if runtime.GOOS != "linux" {
		return platform
	}
	if !cpu.X86.HasAES && !cpu.ARM64.HasAES { // maps have another hash, and TLS prefers another cipher
		platform += "+no-aes"
	}
	if os.Getpagesize() != 4096 {
		platform += fmt.Sprintf("+%dk-pages", os.Getpagesize()/1024)
	}
	return platform
}

// Foreign reports whether the run was made on another platform. A file without one counts as from linux/amd64.
func (o Origin) Foreign(here string) bool { return cmp.Or(o.Platform, "linux/amd64") != here }

// NotRepeated explains a foreign failure that passes although the code has not changed.
func (o Origin) NotRepeated(here string) string {
	return fmt.Sprintf("the code has not changed, but the failure does not occur on %s. %s", here, o.advice())
}

// Unconfirmed is the conclusion about a foreign failure that passes with code that may have changed.
func (o Origin) Unconfirmed(here string) string {
	return fmt.Sprintf("not reproduced on %s, which shows a fix only if it failed here before. %s", here, o.advice())
}

func (o Origin) advice() string {
	if o.Platform == "" {
		return "The file names no platform: replay it where it was saved"
	}
	return fmt.Sprintf("It was saved on %s: replay it there", o.Platform)
}
