package main

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// A step is one of .ci/slow, with what it depends on.
//
// A step that takes minutes runs after any change of the code that it may build. The longest steps repeat the checks of
// .ci/run with more seeds, or on other platforms and software. They name only the files that they are about, and otherwise
// run at night.
type step struct {
	name   string
	files  []string       // patterns of files and directories
	builds bool           // any change of the code selects it, unless that is a test
	text   *regexp.Regexp // selects it if it is found in a changed test or script
	random bool           // it has a new seed each time, so it runs only at night: no change may fail by chance
}

// code has the packages of the root module, without the examples.
var code = []string{
	"*.go", "checkers", "cli", "clock", "cmd", "internal", "invariant", "models", "network", "porcupinecheck", "protocols",
	"scenarios", "sim", "simtest", "storage",
}

// usedByAll are the files that select all steps, like those that no rule knows.
var usedByAll = []string{"go.mod", "go.sum", ".ci/slow", ".ci/steps", ".ci/tools", ".ci/Dockerfile"}

// checkedByGate are the files outside of packages that .ci/run checks. They select only the steps that name them.
var checkedByGate = []string{
	"*.md", "*/*.md", "docs", "testdata/hashes", ".github", ".gitignore",
	".ci/run", ".ci/hashes", ".ci/js", ".ci/lint-c", ".ci/lint-overlay",
}

const (
	tool    = "cmd/simtest"
	repros  = "internal/search/explore/testdata"
	frozen  = "testdata/release*"
	kernel  = "internal/realcode/linux"
	overlay = "internal/realcode/overlay"
)

// usesTheTagSlow matches tests and scripts that do more with that tag.
var usesTheTagSlow = regexp.MustCompile(`(?m)\bslow\.[A-Z]|\[!?slow\]|^//go:build (.*&& )?slow\b`)

// allSteps returns the steps, the longest first. It leaves out "tools", which only installs programs.
func allSteps() ([]step, error) {
	withExamples := append(slices.Clip(code), "examples")
	steps := []step{
		{name: "outside", files: []string{
			"internal/dev/outside", "docs/guides", "docs/course", "examples", tool,
			"internal/realcode/gobuild", "internal/realcode/machine/restart*", "internal/realcode/child/build*",
		}},
		{name: "sweeps", text: usesTheTagSlow, files: []string{
			"internal/dev/slow", "examples/flaws", "protocols", "checkers", "models",
			"scenarios/builtin", "internal/teach/bundled", "internal/run/faults", "internal/search/*shrinker", "fleet/programs_test.go",
		}},
		{name: "release", files: []string{"internal/dev/release", "scripts/release", "LICENSE", "internal/teach/archive", "internal/teach/source"}},
		{name: "race", files: append(slices.Clip(withExamples), "fleet")},
		{name: "rapid", random: true},
		{name: "mutations", files: []string{"internal/dev/mutations"}},
		{name: "course", files: []string{"internal/teach/course"}},
		{name: "race-long", files: []string{
			"internal/search/executor", "internal/gotest/schedules", "internal/gotest/testrun", "internal/realcode/pgserver",
			"sim/postgres", "fleet",
		}},
		{name: "lint", files: []string{".ci/lint", "integrations", "examples/etcd", "examples/postgres", "examples/redis", "examples/service", "examples/standins"}},
		{name: "arm64", files: []string{
			".ci/arm64", ".ci/debian13", overlay, kernel + "/*_arm64*", "internal/realcode/machine", "internal/base/origin",
			"internal/realcode/pgserver/shim",
		}},
		{name: "postgres-long", files: []string{"integrations/postgres", "examples/postgres", "sim/postgres", "internal/realcode/pg*"}},
		{name: "postgres", builds: true, files: []string{"integrations/postgres", "examples/postgres"}},
		{name: "toolchains", builds: true, files: []string{
			".ci/toolchains", "cli/testdata/building", "internal/realcode", "internal/gotest/schedules", "internal/search/vet",
			"sim/machinetest", "sim/nativetest", "simtest", "internal/dev/gotests",
		}},
		{name: "compatibility", files: []string{
			".ci/compatibility", frozen, "internal/dev/compatibility", "internal/dev/signatures",
			"internal/search/store", "internal/search/replayer", "internal/gotest/schedules", "internal/teach/course",
			"internal/teach/maelstrom",
		}},
		{name: "determinism", builds: true, files: []string{".ci/determinism", ".ci/scenarios", repros}},
		{name: "rename", files: []string{"internal/dev/release", "scripts/rename-module", "internal/base/module"}},
		{name: "platforms", builds: true, files: []string{
			"internal/report/explain", "sim/machinetest", overlay, "internal/gotest/schedules/testdata",
		}},
		{name: "windows", files: []string{
			".ci/windows", ".gitattributes", "internal/report/terminal", "internal/search/printer",
			"*/*/*/*_other.go", "internal/base/shell", "internal/base/filename",
			"examples/raft", "examples/register",
		}},
		{name: "containers", files: []string{
			".ci/containers", "README.md", "internal/realcode/container", "internal/realcode/releases", tool, "examples/logstore",
		}},
		{name: "manual", builds: true, files: []string{
			"internal/dev/outside", "examples", "README.md", "docs", frozen, "internal/teach/maelstrom",
		}},
		{name: "browser", builds: true, files: []string{"internal/dev/browser", repros, frozen, "docs/course", "examples/flaws"}},
		{name: "hunts", builds: true, files: []string{".ci/hunts", ".ci/any", ".ci/scenarios", "internal/teach/bundled/testdata"}},
		{name: "fuzz", files: []string{".ci/fuzz"}, random: true},
		{name: "redis", builds: true, files: []string{"examples/redis", "integrations/native"}},
		{name: "fleet", builds: true, files: []string{"fleet", frozen, "sim/machinetest/testdata"}},
		{name: "linux", files: []string{"internal/dev/linux", kernel, overlay, "internal/realcode/tcp"}},
		{name: "namespaces", files: []string{"fleet"}},
		{name: "benchmarks", files: withExamples},
		{name: "modules", builds: true, files: []string{".ci/modules", "examples", "integrations", "fleet", "internal/dev"}},
		{name: "known", builds: true, files: []string{"integrations"}},
		{name: "ext4", files: []string{kernel, "storage", "internal/core/simdisk"}},
		{name: "findings", files: []string{"integrations/stores"}},
		{name: "readers", builds: true, files: []string{"internal/dev/readers"}},
		// It takes a second, and looks for the benchmarks, files and pages that its tables name.
		{name: "figures", files: append(slices.Clip(withExamples), "docs/measurements", "integrations", "fleet")},
		{name: "adapters", files: []string{"integrations/etcdraft"}},
	}
	goMods, err := gitFiles("ls-files", "-z", "--cached", "--others", "--exclude-standard", "*/go.mod", ":!*testdata/*")
	for _, goMod := range goMods {
		dir := path.Dir(goMod)
		released := strings.HasPrefix(dir, "integrations/") && dir != "integrations/postgres"
		if released || dir == "examples/etcd" || dir == "examples/standins" || dir == "examples/shardkv" {
			steps = append(steps, step{name: "module:" + dir, files: []string{dir}})
		}
	}
	return steps, err
}
