//go:build linux && slow

package outside

import (
	"path/filepath"
	"testing"
)

func TestBuildCachesChangeOnlyTheTime(t *testing.T) {
	top := emptyDirectory(t)
	run(t, top, `cp -r ../seedbed/internal/dev/outside/testdata/caches module; cd module
		go mod init example.test/caches
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../../seedbed; go mod tidy
		mkdir ../files ../bin; echo a >../files/settings; cp /bin/true ../bin/native
		find .. -exec touch -d '1 hour ago' {} + # go test keeps no result that depends on a new file`, 0)
	dir := filepath.Join(top, "module")
	const test = `
		export GOCACHE=$(go env GOCACHE); export XDG_CACHE_HOME=$PWD/../cache PATH=$PWD/../first:$PWD/../bin:$PATH
		go test .`
	const cached = `\(cached\)`
	run(t, dir, test, 0)
	for _, change := range []struct{ name, script string }{
		{"files outside of the module", "touch -d '1 minute ago' ../files/settings"},
		{"source of the second build", "touch -d '1 minute ago' pure/netgo.go"},
		{"executable earlier in the PATH", "cp -a ../bin ../first"},
		// This case is last because the next command lacks the variable, which is a change too.
		{"variable of the go command", "export CGO_CPPFLAGS="},
	} {
		t.Run(change.name, func(t *testing.T) {
			run(t, dir, test, 0, cached)
			run(t, dir, change.script+test, 0, "!"+cached)
		})
	}
	t.Run("source saved during the test", func(t *testing.T) {
		for range 2 {
			run(t, dir, "export EDIT=program/main.go"+test, 0, "!"+cached)
		}
	})
	t.Run("damaged binaries", func(t *testing.T) {
		run(t, dir, "truncate -s 8000 ../cache/seedbed/binaries/*-{stub,program,caches.test}"+test+" -count=1", 0)
	})
}
