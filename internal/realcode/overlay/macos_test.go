//go:build linux && macos

package overlay

import (
	"debug/macho"
	"os"
	"path/filepath"
	"testing"
)

// It compiles the standard library twice, so it has a tag of its own. Nothing can run these binaries here:
// see [Toolchain.Check].
func TestOverlayCompilesAndLinksForMacOS(t *testing.T) {
	const tests = "../../gotest/schedules/testdata/kinds" // they use sockets and signals
	for arch, cpu := range map[string]macho.Cpu{"amd64": macho.CpuAmd64, "arm64": macho.CpuArm64} {
		toolchain, err := PrepareWith(t.Context(), ".", append(os.Environ(), "GOOS=darwin", "GOARCH="+arch))
		if err != nil {
			t.Fatal(err)
		}
		binary := filepath.Join(t.TempDir(), arch)
		cmd := toolchain.Command(t.Context(), "test",
			append(toolchain.TestFlags(nil), "-c", "-vet=off", "-o="+binary, tests)...)
		if output, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", arch, err, output)
		}
		file, err := macho.Open(binary)
		if err != nil {
			t.Fatal(err)
		}
		if file.Close(); file.Cpu != cpu {
			t.Errorf("got a binary for %v, want %v", file.Cpu, cpu)
		}
	}
}
