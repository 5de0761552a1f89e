//go:build linux && slow

package outside

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// scriptsOfWorkflow returns the value of each key "run" in the YAML of a page, whether it is one line or a block.
func scriptsOfWorkflow(page string) (scripts []string) {
	_, workflow, _ := strings.Cut(page, "```yaml\n")
	workflow, _, _ = strings.Cut(workflow, "```")
	key := regexp.MustCompile(`^([ -]+)run: \|?(.*)`)
	lines := strings.Split(workflow, "\n")
	for i, line := range lines {
		match := key.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		script := match[2]
		deeper := strings.Repeat(" ", len(match[1])+1)
		for _, next := range lines[i+1:] {
			if next != "" && !strings.HasPrefix(next, deeper) {
				break
			}
			script += "\n" + next
		}
		scripts = append(scripts, script)
	}
	return scripts
}

// Each step runs as on a new runner: without the clone, and with empty caches of Seedbed and of modules. Only GOCACHE
// is inherited, since filling it takes minutes.
func TestGuideToCIWorkflowFindsTheBugOfLogstore(t *testing.T) {
	scripts := scriptsOfWorkflow(read(t, clone()+"/docs/guides/ci.md"))
	if len(scripts) != 2 {
		t.Fatalf("the workflow has the scripts %q, want one for each change and one for each night", scripts)
	}
	dir := emptyDirectory(t)
	run(t, dir, `cp ../seedbed/examples/logstore/{*.go,go.mod,go.sum} .
		go mod edit -module example.com/logstore -replace seedbed.example=../seedbed
		go mod vendor
		sed -i 's,=> ../seedbed,=> ../missing,' go.mod vendor/modules.txt`, 0)

	// A runner has its toolchain outside of the module cache. It gets another module cache here, with the same effect.
	const runner = `root=$(go env GOROOT)
		unset GOROOT
		export GOCACHE=$(go env GOCACHE) PATH=$root/bin:$PATH GOTOOLCHAIN=local GOPROXY=off
		export XDG_CACHE_HOME=%[1]q/cache GOMODCACHE=%[1]q/modules GITHUB_STEP_SUMMARY=%[1]q/summary.md
		rm -rf _artifacts testdata
	`
	for _, script := range scripts {
		temporary := t.TempDir()
		script = regexp.MustCompile(`SEEDBED_FOR=\S+`).ReplaceAllString(script, "SEEDBED_FOR=20s")
		output := run(t, dir, fmt.Sprintf(runner, temporary)+script, 1, "FAIL: TestStore", "log corrupt")
		t.Log(output)
		run(t, dir, "find _artifacts testdata/seedbed", 0, `\.html`, `repro\.json`)
		if strings.Contains(script, "SEEDBED_SUMMARY") {
			run(t, dir, "cat "+filepath.Join(temporary, "summary.md"), 0, "TestStore", "log corrupt")
		}
	}
}
