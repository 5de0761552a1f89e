package fleet_test

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/compatibility"
)

func TestWhatTheReleasesOfferedAndStoredRemains(t *testing.T) {
	program := filepath.Join(t.TempDir(), "seedbed.exe")
	if output, err := exec.Command("go", "build", "-o", program, "./seedbed").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	stores, err := filepath.Glob(compatibility.Unpack(t, "..", "") + "/*/fleet")
	if err != nil || len(stores) == 0 {
		t.Fatalf("no frozen store: %v", err)
	}
	for _, store := range stores {
		release := filepath.Base(filepath.Dir(store))
		t.Run(release, func(t *testing.T) { useStore(t, program, store) })
	}
	t.Run("flags", func(t *testing.T) { checkFlags(t, program) })
}

// useStore runs the fleet's command with the store of a server in which a release has saved two findings.
func useStore(t *testing.T, program, frozen string) {
	dir := t.TempDir()
	for _, variable := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(variable, filepath.Join(dir, "cache"))
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	streams := filepath.Join(cache, "seedbed", "fleet", "jetstream", "$G", "streams")
	if err := os.CopyFS(streams, os.DirFS(frozen+"/streams")); err != nil {
		t.Fatal(err)
	}
	seedbed := func(t *testing.T, code int, args string) string {
		t.Helper()
		c := exec.CommandContext(t.Context(), program, strings.Fields(args)...)
		var errOut strings.Builder
		c.Dir, c.Stderr = dir, &errOut
		out, err := c.Output()
		if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) || c.ProcessState.ExitCode() != code {
			t.Fatalf("%s: %v, want exit code %d\n%s%s", args, err, code, out, &errOut)
		}
		return string(out)
	}

	t.Run("findings", func(t *testing.T) {
		printed, err := os.ReadFile(frozen + "/findings.json")
		if err != nil {
			t.Fatal(err)
		}
		var want, got struct{ Findings []map[string]any }
		today := seedbed(t, 0, "findings embedded --format json")
		if err := errors.Join(json.Unmarshal(printed, &want), json.Unmarshal([]byte(today), &got)); err != nil {
			t.Fatal(err)
		}
		if len(got.Findings) != len(want.Findings) {
			t.Fatalf("want %d findings:\n%s", len(want.Findings), today)
		}
		for i, finding := range want.Findings {
			for name, value := range finding { // today's may have more
				if diff := cmp.Diff(value, got.Findings[i][name]); diff != "" {
					t.Errorf("finding %d, %s (-stored +read):\n%s", i+1, name, diff)
				}
			}
		}
	})

	t.Run("JSON", func(t *testing.T) {
		// Without --ignore, the code of the release would take this for the very hunt that saved the finding.
		hunt := seedbed(t, 1, "hunt outbox --mistake outbox.dualWrite --set operations=20 --seeds 1 --ignore ^liveness "+
			"--fleet embedded://127.0.0.1:0 --workers 1 --format json")
		if !strings.Contains(hunt, `"status": "known"`) {
			t.Errorf("the hunt does not know the finding of the release:\n%s", hunt)
		}
		findings := seedbed(t, 0, "findings embedded --repros found --format json")
		facts := append(compatibility.Fields(t, "hunt", hunt), compatibility.Fields(t, "findings", findings)...)
		compatibility.Offers(t, "..", "fleet.txt", facts)
	})
}

// checkFlags looks for the flags of the latest release. They are those of package cli, whose test compares their types and
// defaults.
func checkFlags(t *testing.T, program string) {
	text := strings.Join(compatibility.Promised(t, "..", "flags.txt"), "\n")
	flags := regexp.MustCompile(`(?m)^seedbed ([a-z ]*)(--[a-z-]+) `).FindAllStringSubmatch(text, -1)
	if len(flags) < 100 {
		t.Fatalf("only %d flags", len(flags))
	}
	help := make(map[string]string)
	for _, f := range flags {
		command, flag := f[1], f[2]
		if help[command] == "" {
			out, err := exec.CommandContext(t.Context(), program, strings.Fields("help "+command)...).CombinedOutput()
			if err != nil {
				t.Fatalf("help %s: %v\n%s", command, err, out)
			}
			help[command] = string(out)
		}
		if !strings.Contains(help[command], " "+flag+" ") {
			t.Errorf("seedbed %shas no flag %s", command, flag)
		}
	}
}
