package main

import (
	"regexp"
	"strings"
)

// A step is one of .ci/slow, with what it depends on.
//
// A step that takes minutes names the packages that it tests or builds, and runs after any change of what they import.
// The longest steps repeat the checks of .ci/run with more seeds, or on other platforms and software. By their imports
// nearly every change would select them, so they name only the files that they are about, and otherwise run at night.
type step struct {
	name   string
	tests  []string // directories, with all packages below them; "." is the root module
	having string   // if it is set, only the packages with this text in their tests are tested
	builds []string // packages that it builds with the go command
	files  []string // patterns of files and directories

	text *regexp.Regexp // selects it if it is found in a changed test or script of the root module
}

// usedByAll are the files that select all steps, like those that no rule knows.
var usedByAll = []string{"go.mod", "go.sum", ".ci/slow", ".ci/steps", ".ci/tools", ".ci/Dockerfile"}

// checkedByGate are the files outside of packages that .ci/run checks. They select only the steps that name them.
var checkedByGate = []string{
	"*.md", "*/*.md", "docs", "testdata/hashes", ".github", ".gitignore",
	".ci/run", ".ci/hashes", ".ci/js", ".ci/lint-c", ".ci/lint-overlay",
}

const (
	command = "cmd/seedbed"
	tool    = "cmd/simtest"
	repros  = "internal/search/explore/testdata"
	frozen  = "testdata/release*"
	kernel  = "internal/guest/linux"
	overlay = "internal/guest/overlay"
)

// usesTheTagSlow matches tests and scripts that do more with that tag.
var usesTheTagSlow = regexp.MustCompile(`(?m)\bslow\.[A-Z]|\[!?slow\]|^//go:build (.*&& )?slow\b`)

// stepsOf returns the steps, the longest first. It leaves out "tools", which only installs programs.
func stepsOf(t *tree) []step {
	steps := []step{
		{name: "outside", files: []string{
			"internal/dev/outside", "docs/guides", "docs/course", "examples", tool,
			"internal/guest/gobuild", "internal/guest/machine/restart*", "internal/guest/child/build*",
		}},
		{name: "sweeps", text: usesTheTagSlow, files: []string{
			"internal/dev/slow", "internal/dev/sweeps", "examples/flaws", "protocols", "checkers", "models",
			"scenarios/builtin", "internal/bundled", "internal/faults", "internal/pipeline/*shrinker", "fleet/programs_test.go",
		}},
		{name: "release", files: []string{"internal/dev/release", "scripts/release", "LICENSE", "internal/teach/archive", "internal/teach/source"}},
		{name: "race", tests: []string{".", "fleet"}, builds: []string{tool}},
		{name: "mutations", files: []string{"internal/dev/mutations"}},
		{name: "course", files: []string{"internal/teach/course"}},
		{name: "race-long", files: []string{
			"internal/pipeline/executor", "internal/search/schedules", "internal/search/testrun", "internal/guest/pgserver",
			"sim/postgres", "fleet",
		}},
		{name: "lint", files: []string{".ci/lint", "integrations", "examples/etcd", "examples/postgres", "examples/redis", "examples/service", "examples/standins"}},
		{name: "arm64", files: []string{
			".ci/arm64", ".ci/debian13", overlay, kernel + "/*_arm64*", "internal/guest/machine", "internal/toolchain/origin",
			"internal/guest/pgserver/shim",
		}},
		{name: "postgres-long", files: []string{"integrations/postgres", "examples/postgres", "sim/postgres", "internal/guest/pg*"}},
		{name: "postgres", tests: []string{"integrations/postgres", "examples/postgres"}, builds: []string{tool}},
		{name: "toolchains", files: []string{".ci/toolchains", "cli/testdata/building"}, builds: []string{command}, tests: []string{
			"internal/guest", "internal/search/schedules", "internal/search/vet", "sim/machinetest", "sim/nativetest",
			"simtest", "internal/dev/gotests",
		}},
		{name: "compatibility", files: []string{
			".ci/compatibility", frozen, "internal/dev/compatibility", "internal/dev/signatures",
			"internal/pipeline/store", "internal/pipeline/replayer", "internal/search/schedules", "internal/teach/course",
			"internal/teach/maelstrom",
		}},
		{name: "determinism", builds: []string{command}, files: []string{".ci/determinism", ".ci/scenarios", repros}},
		{name: "rename", files: []string{"internal/dev/release", "scripts/rename-module", "internal/base/module"}},
		{name: "platforms", tests: []string{"internal/report/explain", "sim/machinetest", overlay}, builds: []string{command},
			files: []string{"internal/search/schedules/testdata"}},
		{name: "windows", files: []string{
			".ci/windows", ".gitattributes", "internal/command", "*/*/*/*_other.go", "internal/base/shell", "internal/base/filename",
			"examples/raft", "examples/register",
		}},
		{name: "containers", files: []string{
			".ci/containers", "README.md", "internal/guest/container", "internal/guest/releases", tool, "examples/logstore",
		}},
		{name: "manual", tests: []string{"internal/dev/outside", "examples"}, builds: []string{command, tool},
			files: []string{"README.md", "docs", frozen, "internal/teach/maelstrom"}},
		{name: "browser", tests: []string{"internal/dev/browser"}, builds: []string{command},
			files: []string{repros, frozen, "docs/course", "examples/flaws/testdata"}},
		{name: "hunts", builds: []string{command}, files: []string{".ci/hunts", ".ci/any", ".ci/scenarios", "internal/bundled/testdata"}},
		{name: "fuzz", tests: []string{"."}, having: "func Fuzz", files: []string{".ci/fuzz"}},
		{name: "redis", tests: []string{"examples/redis", "integrations/native"}, builds: []string{tool}},
		{name: "fleet", tests: []string{"fleet"}, builds: []string{command}, files: []string{frozen, "sim/machinetest/testdata"}},
		{name: "linux", files: []string{"internal/dev/linux", kernel, overlay, "internal/tcp"}},
		{name: "namespaces", files: []string{"fleet"}},
		{name: "benchmarks", tests: []string{"."}, having: "func Benchmark", files: []string{"internal/dev/floors"}},
		{name: "modules", tests: t.modules, builds: []string{"internal/dev/typecheck"}, files: []string{".ci/modules"}},
		{name: "known", tests: []string{"integrations"}, builds: []string{tool}},
		{name: "ext4", files: []string{kernel, "storage", "internal/simdisk"}},
		{name: "findings", files: []string{"integrations/stores"}},
		{name: "readers", tests: []string{"internal/dev/readers"}, builds: []string{command}},
		// It takes a second, and looks for the benchmarks, files and pages that its tables name.
		{name: "figures", tests: append([]string{"."}, t.modules...), files: []string{"docs/measurements", "integrations"}},
		{name: "adapters", files: []string{"integrations/etcdraft"}},
	}
	for _, dir := range t.modules {
		released := strings.HasPrefix(dir, "integrations/") && dir != "integrations/postgres"
		if released || dir == "examples/etcd" || dir == "examples/standins" || dir == "examples/shardkv" {
			steps = append(steps, step{name: "module:" + dir, files: []string{dir}})
		}
	}
	return steps
}
