//go:build linux && slow

package outside

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// programs returns a module with a binary and its tests. Beside it is the directory "old" with another version.
func programs(t *testing.T) string {
	dir := emptyDirectory(t)
	run(t, dir, fmt.Sprintf(`cp -r %[1]s/internal/dev/outside/testdata/programs new; cd new
		go mod init example.test/programs; cp -r . ../old; sed -i s/plain/old/ ../old/counter/counter.go
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=%[1]s; go mod tidy
		find .. -exec touch -d '1 hour ago' {} + # go test keeps no result that depends on a new file`, clone()), 0)
	return filepath.Join(dir, "new")
}

func TestBuildsOfPrograms(t *testing.T) {
	dir := programs(t)
	const test = "go test -v -run Builds ."
	run(t, dir, test, 0, `"version v2 gold\\nversion unnamed old\\nHello, good!\\n" \[\]`)
	run(t, dir, test, 0, `\(cached\)`)
	run(t, dir, `sed -i 's/""/"+pure"/' counter/pure.go; touch -d '1 minute ago' counter/pure.go; `+test, 0, `\+pure`)
	for _, version := range []string{".", "../old"} {
		run(t, dir, "sed -i 's/\"version\"/\"edition\"/' "+version+"/cmd/server/main.go\n"+
			"touch -d '1 minute ago' "+version+"/cmd/server{,/main.go}\n"+test, 0, `!\(cached\)`, "edition")
	}
}

func TestBuildOfProgramsWithCoverage(t *testing.T) {
	run(t, programs(t), "go test -run Good -coverpkg=./... -coverprofile=out . && go tool cover -func=out", 0,
		`coverage: \d\d\.\d% of statements in ./...`, `Add\s+100.0%`, `Fail\s+0.0%`, `main\s+[1-9]\d\.\d%`)
}

func TestBuildOfProgramsWithTheRaceDetector(t *testing.T) {
	dir := programs(t)
	run(t, dir, "go test -race -run Good", 0)
	run(t, dir, "go test -race -run Race", 1, "api1 has a data race", `(?s)counter.go:\d+.*Previous write.*counter.go:\d+`)
}

func TestBuildOfAProgramForDebugging(t *testing.T) {
	dir := programs(t)
	run(t, dir, "go install github.com/go-delve/delve/cmd/dlv@v1.27.2", 0)
	run(t, dir, "go test -run Panic >report || true; cat report", 0, "api1 .* panicked: on purpose", "version unnamed plain")
	run(t, dir, "SEEDBED_DEBUG=api2 go test -run Panic", 1, "want one of the programs api1")
	// The scripts of CI compile without the information that a debugger needs.
	t.Setenv("GOFLAGS", strings.ReplaceAll(os.Getenv("GOFLAGS"), "-gcflags=all=-dwarf=false", ""))
	// The command script gives the test a terminal.
	run(t, dir, `echo break counter.Add >commands; printf '%s\n' continue 'print Edition' continue stack quit y >>commands
		DELVE_PAGER=cat script -qec "$(sed -n 's/^ *Debug: *//p' report)" /dev/null <commands`, 1,
		"api1 has not initialized its packages yet", `Breakpoint 1.* set at`, `"plain"`, `0x[0-9a-f]+ in \S*programs/counter.Fail`)
}
