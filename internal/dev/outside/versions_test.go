//go:build linux

package outside

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
)

// A service that has not updated its libraries for two years adds a test with Seedbed.
func TestVersionsOfAModuleStay(t *testing.T) {
	dir := emptyDirectory(t)
	source := "package app\nimport _ \"seedbed.example/simtest\"\n"
	script := "go mod init example.com/app; go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed"
	var unchanged []string
	for _, library := range []struct{ module, pkg, version string }{
		{"github.com/spf13/cobra", "", "v1.8.1"},
		{"github.com/google/go-cmp", "/cmp", "v0.6.0"},
		{"github.com/dustin/go-humanize", "", "v1.0.1"},
		{"golang.org/x/sys", "/unix", "v0.26.0"},
		{"golang.org/x/sync", "/errgroup", "v0.8.0"},
		{"golang.org/x/net", "/html", "v0.30.0"},
	} {
		source += fmt.Sprintf("import _ %q\n", library.module+library.pkg)
		script += " -require " + library.module + "@" + library.version
		unchanged = append(unchanged, regexp.QuoteMeta(library.module+" "+library.version))
	}
	write(t, filepath.Join(dir, "app_test.go"), source)
	run(t, dir, script+"; go mod tidy; cat go.mod", 0, append(unchanged, "!golang.org/x/exp")...)
}

// The root module is tested with the oldest versions, but a user's module may have recent ones.
func TestCommandWorksWithRecentVersions(t *testing.T) {
	dir := emptyDirectory(t)
	write(t, filepath.Join(dir, "main.go"), `package main
		import ("time"; "seedbed.example/cli"; "seedbed.example/scenarios/builtin"; "seedbed.example/sim")
		func main() { cli.Main(builtin.Raft()) }
		func Build(w *sim.World) { w.Go("client", func(*sim.Process) { time.Now() }) }`)
	run(t, dir, `go mod init example.com/own
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed \
			-require github.com/spf13/cobra@v1.10.2 -require golang.org/x/tools@v0.54.0 -require gonum.org/v1/gonum@v0.17.0 \
			-require github.com/schollz/progressbar/v3@v3.19.1 -require github.com/fatih/color@v1.19.0
		go mod tidy
		go build`, 0)
	run(t, dir, "./own hunt raft --seeds 5 --seds", 2, "--seeds")
	run(t, dir, "./own vet .", 1, `main\.go:4:\d+: .*time\.Now`)
}
