//go:build linux

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/mod/module"
)

// home is a module path under a reserved name. Because of its end the go command asks git for it, and no web server.
const home = "seedbed.test/home.git"

// madeUpVersion returns a version that only one commit has: the go command assumes that a version never changes.
func madeUpVersion(repository shell) string {
	return "v0.0.1-test.c" + repository.run("git rev-parse --short=12 HEAD", 0)
}

// newUser returns a shell in an empty directory whose go command finds modules only in a proxy and in the module
// cache.
//
// It uses the real module cache, because the build cache knows packages by their directories: with another one, each
// run would compile all dependencies again. The made-up versions are removed afterwards, even if the test is killed.
func newUser(repository shell, version, proxy string) shell {
	repository.run(`cd "$CHECKOUT"; go mod download; cd fleet; go mod download`, 0)
	setting := func(name string) string { return repository.run("go env "+name, 0) }
	modules, bin := setting("GOMODCACHE"), repository.TempDir()
	user := repository.empty().with("VERSION="+version, "GOBIN="+bin, "GOMODCACHE="+modules,
		"PATH="+bin+":"+setting("GOROOT")+"/bin:"+os.Getenv("PATH"),
		"GOPROXY="+fileURL(proxy)+","+fileURL(modules, "cache", "download"), "GOSUMDB=off",
		"GOENV=off", "GONOPROXY=", "GOPRIVATE=", "GOTOOLCHAIN=local",
		"GOCACHE="+setting("GOCACHE"), "XDG_CACHE_HOME="+repository.TempDir(), "GOFLAGS=-vet=off "+setting("GOFLAGS"))
	forgetAfterwards(user, modules)
	return user
}

// forget removes the made-up versions from the module cache when its input ends.
const forget = `cat >/dev/null; shopt -s nullglob
	remove() { for path; do [ ! -e "$path" ] || { chmod -R u+w "$path"; rm -r "$path"; }; done; }
	remove {,cache/download/}seedbed.test {"$ESCAPED"{,/fleet}@,cache/download/"$ESCAPED"{,/fleet}/@v/}v0.0.1-test.*
	for list in cache/download/"$ESCAPED"{,/fleet}/@v/lis[t]; do
		sed -i '/^v0.0.1-test\./d' "$list"; [ -s "$list" ] || rm "$list"
	done
	for info in cache/vcs/*.info; do
		if grep -q '//seedbed\.test/' "$info"; then remove "${info%.info}"*; fi
	done
	for dir in {,cache/download/}"$ESCAPED"; do [ ! -d "$dir" ] || find "$dir" -type d -empty -delete; done`

func forgetAfterwards(s shell, modules string) {
	must := func(err error) {
		if err != nil {
			s.Fatal(err)
		}
	}
	escaped, err := module.EscapePath(s.run("echo $MODULE", 0))
	must(err)
	lock, err := os.Open(modules) // another run would remove the versions of this one
	must(err)
	must(syscall.Flock(int(lock.Fd()), syscall.LOCK_EX))
	defer lock.Close()
	s.dir = modules
	c := s.with("ESCAPED=" + escaped).command(forget)
	var output strings.Builder
	c.Stderr, c.ExtraFiles, c.SysProcAttr = &output, []*os.File{lock}, &syscall.SysProcAttr{Setpgid: true}
	input, err := c.StdinPipe()
	must(err)
	must(c.Start())
	s.Cleanup(func() {
		input.Close()
		if err := c.Wait(); err != nil {
			s.Errorf("made-up versions may be left in %s: %v\n%s", modules, err, &output)
		}
	})
}

// Both ways install the same module under the same path, so that it is compiled only once. TestArchives has the zip
// with the path of the checkout.
func TestInstall(t *testing.T) {
	repository := copyCheckout(t)
	repository.run("scripts/rename-module "+home+"; git commit -qam Rename", 0)
	repository = repository.with("MODULE=" + home)
	version := madeUpVersion(repository)
	repository.tag(repository.run("scripts/release -platforms= "+version, 0))
	sums := make(map[string]bool)
	for _, from := range []string{"zip", "git"} {
		t.Run(from, func(t *testing.T) {
			repository := shell{t, repository.dir, repository.env}
			var user shell
			if from == "zip" {
				user = newUser(repository, version, filepath.Join(repository.dir, "dist", version, "proxy"))
			} else {
				user = newUser(repository, version, t.TempDir()).with("GONOPROXY="+home, "GIT_CONFIG_COUNT=1",
					"GIT_CONFIG_KEY_0=url."+fileURL(repository.dir)+".insteadOf",
					"GIT_CONFIG_VALUE_0=https://"+strings.TrimSuffix(home, ".git"))
			}
			installAndUse(user, version)
			sums[user.run(`go mod download -json $MODULE{,/fleet}@$VERSION | grep -o 'h1:[^"]*'`, 0)] = true
		})
	}
	if len(sums) > 1 {
		t.Errorf("the zips and the tags have different checksums: %v", sums)
	}
}

// installAndUse does what a new user does.
func installAndUse(s shell, version string) {
	version = regexp.QuoteMeta(version)
	s.run("go install $MODULE/cmd/seedbed@$VERSION; seedbed version", 0, "seedbed version "+version+", .*without fleet")

	report := s.run("seedbed hunt raft --mistake raft.staleLeaderRead --faults network", 1, "linearizability")
	for _, label := range []string{"Replay", "Original"} {
		line := regexp.MustCompile(`(?m)^` + label + `: +(seedbed .*)`).FindStringSubmatch(report)
		if line == nil {
			s.Fatalf("no command after %s:\n%s", label, report)
		}
		s.run(line[1], 1, "linearizability")
	}

	s.run("seedbed learn start disk; cat lessons/go.mod lessons/disk/README.md", 0,
		`\t\S+ `+version, "    seedbed learn check")
	s.run("seedbed learn check", 1, "passes in the world", "FAILS in the world")
	// A lesson that an earlier release has started imports the module path of that.
	s.empty().run(`mkdir lessons; cp -r "$CHECKOUT"/testdata/released/ebdbc4f/lessons/promise lessons
		cp lessons/promise/solution/*.go lessons/promise; seedbed learn check`, 0, "All worlds hold")

	testMachine(s.empty())

	// The command with a fleet replaces the other one, and does what is left.
	advice := s.run("seedbed findings embedded", 2, "go install .*/fleet/seedbed@"+version+"\n$")
	s.run(advice[strings.LastIndex(advice, "\n"):], 0)
	s.run("seedbed version", 0, "seedbed version "+version+", .*with fleet")
	s.run("seedbed hunt raft --seeds 20 --fleet embedded://127.0.0.1:0", 0, "holds")
	s.run("seedbed serve --out public; test -s public/index.html; gunzip public/*.gz; head -c 4 public/*.wasm", 0, "asm$")

	s.run("seedbed cache trim --all; seedbed cache", 0, `removed [1-9]`, `seedbed: 1 entry, .*\n  fleet .*\n$`)
}

// testMachine runs a test of simtest with a machine, in a new module.
func testMachine(s shell) {
	s.run(`sed "s|MODULE|$MODULE|" "$CHECKOUT"/internal/dev/release/testdata/machine_test.go.txt >machine_test.go
		go mod init example.com/own; go mod edit -require $MODULE@$VERSION; go list -mod=mod -test -deps`, 0)
	s.run("go test", 1, "building this binary again", "counter .* panicked: lost the file", "Run again: ")
	s.run("seedbed cache", 0, "binaries +1 ", "variables +1 ", "overlays +1 ")
}

func TestCommandOfAClone(t *testing.T) {
	s := newShell(t)
	s.run(`go -C "$CHECKOUT" build -o "$PWD/" ./cmd/seedbed`, 0)
	s.run("PATH= ./seedbed learn start 1", 2, "a lesson needs Go")
	s.run("PATH= ./seedbed serve", 2, "needs Go")
	// The module and the workspace around the lessons have no Seedbed, and stay as they are.
	s = s.with("GOWORK=", "GOPROXY=off")
	before := s.run("go mod init example.com/own 2>/dev/null; go work init .; cat go.mod go.work", 0)
	s.run(`./seedbed learn start 1; grep -F "=> $CHECKOUT" lessons/go.mod`, 0, `then: \./seedbed learn check`)
	s.run("./seedbed learn check", 1, `passes in the world "a perfect network"`, `FAILS in the world "lost messages"`)
	s.run("cat go.mod go.work", 0, "^"+regexp.QuoteMeta(before)+"\n$")
}
