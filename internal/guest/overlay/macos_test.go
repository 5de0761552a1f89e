//go:build linux && macos

package overlay

import (
	"debug/macho"
	"path/filepath"
	"testing"
)

// It compiles the standard library twice, so it has a tag of its own. Nothing can run these binaries here:
// see [Toolchain.Check].
func TestOverlayCompilesAndLinksForMacOS(t *testing.T) {
	toolchain, err := Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	const tests = "../../search/schedules/testdata/kinds" // they use sockets and signals
	for arch, cpu := range map[string]macho.Cpu{"amd64": macho.CpuAmd64, "arm64": macho.CpuArm64} {
		binary := filepath.Join(t.TempDir(), arch)
		cmd := toolchain.Command(t.Context(), "test",
			append(toolchain.TestFlags(nil), "-c", "-vet=off", "-o="+binary, tests)...)
		cmd.Env = append(cmd.Env, "GOOS=darwin", "GOARCH="+arch)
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
