//go:build linux && slow

package main

import (
	"archive/zip"
	"debug/buildinfo"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// platformsOfToday returns the platforms whose archives are built, and the flag that chooses them. Each compiles all the
// code again, so .ci/slow takes this one and another third of the others each day.
func platformsOfToday(t *testing.T) (flag string, platforms []string) {
	all := strings.Split(allPlatforms, ",")
	which := os.Getenv("SLOW_THIRD")
	if which == "" {
		return "", all
	}
	third, err := strconv.Atoi(which)
	if err != nil {
		t.Fatalf("SLOW_THIRD: %v", err)
	}
	for i, platform := range all {
		if i%3 == third || platform == runtime.GOOS+"/"+runtime.GOARCH {
			platforms = append(platforms, platform)
		}
	}
	return "-platforms=" + strings.Join(platforms, ",") + " ", platforms
}

func TestArchives(t *testing.T) {
	repository := copyCheckout(t)
	version, commit := madeUpVersion(repository), repository.run("git rev-parse HEAD", 0)
	out := filepath.Join(t.TempDir(), "a release")
	repository = repository.with("OUT=" + out)
	flag, platforms := platformsOfToday(t)
	repository.run(`scripts/release -out "$OUT" `+flag+version+`; cd "$OUT"; sha256sum -c SHA256SUMS`, 0,
		`windows_\w+.zip: OK|darwin_\w+.tar.gz: OK`)

	native := ""
	for _, platform := range platforms {
		system, architecture, _ := strings.Cut(platform, "/")
		s, program := repository.empty(), "seedbed"
		archive := filepath.Join(out, "seedbed_"+version+"_"+system+"_"+architecture)
		if system == "windows" {
			files, err := zip.OpenReader(archive + ".zip")
			if err != nil {
				t.Fatal(err)
			}
			defer files.Close()
			if err := os.CopyFS(s.dir, files); err != nil {
				t.Fatal(err)
			}
			program += ".exe"
		} else {
			s.run("tar -xzf '"+archive+".tar.gz'", 0)
		}
		s.run(`cmp LICENSE "$CHECKOUT/LICENSE"; grep ^== THIRD_PARTY_LICENSES`, 0, "== go1", "spf13/cobra")
		info, err := buildinfo.ReadFile(filepath.Join(s.dir, program))
		if err != nil {
			t.Fatal(err)
		}
		if info.Main.Version != version || !slices.Contains(info.Settings, debug.BuildSetting{Key: "GOOS", Value: system}) ||
			!slices.Contains(info.Settings, debug.BuildSetting{Key: "GOARCH", Value: architecture}) {
			t.Errorf("%s has the program\n%v", archive, info)
		}
		if system == runtime.GOOS && architecture == runtime.GOARCH {
			native = s.dir
		}
	}

	// Another clone, with other settings, gives the same bytes.
	repository.empty().with("FIRST="+repository.dir, "TZ=Asia/Tokyo", "GOAMD64=v2", "GOFLAGS=-tags=other").run(
		`umask 077; git clone -q "$FIRST" .; scripts/release `+flag+version+`; diff -r dist/`+version+` "$OUT"`, 0)

	user := newUser(repository, version, filepath.Join(out, "proxy")).with("NATIVE=" + native)
	user.empty().run(`"$NATIVE/seedbed" version; "$NATIVE/seedbed" learn start 1; "$NATIVE/seedbed" learn check`, 1,
		version+", commit "+commit, `FAILS in the world "lost messages"`)
	// TestInstall uses the installed commands, under another module path. That takes four more builds of all the code.
	user.run("go install $MODULE/cmd/seedbed@$VERSION; seedbed version", 0, "seedbed version "+version)
	user.run("go install -n $MODULE/fleet/seedbed@$VERSION", 0)
	user.empty().run(`go run $MODULE/cmd/seedbed@$VERSION learn | sed -n 's/^To begin: //p' | bash`, 0,
		`then: go run \S+@`+version+" learn check")
	user.empty().run("seedbed learn archive class.zip --platforms "+runtime.GOOS+"/"+runtime.GOARCH+
		"; grep -aoE 'seedbed/(vendor/modules.txt|sim/world.go)' class.zip", 0, "modules.txt", "world.go")
}

func TestOwnCommand(t *testing.T) {
	s := newShell(t)
	s.run(`sed "1s|.*|module example.com/own|" "$CHECKOUT/go.mod" >go.mod; cp "$CHECKOUT/go.sum" .
		go mod edit -require $MODULE@v0.0.0 -replace "$MODULE=$CHECKOUT"
		echo "package main; import (\"$MODULE/cli\"; \"$MODULE/scenarios/builtin\")
			func main() { println(\"our own text\"); cli.Main(builtin.All()[0]) }" >main.go
		go build; go -C "$CHECKOUT" build -o "$PWD/" ./cmd/seedbed`, 0)
	elsewhere := s.with("PATH=" + s.dir + ":" + os.Getenv("PATH")).empty()
	elsewhere.run("own version", 0, `own version \(devel\)\nseedbed version \(devel\)`)
	elsewhere.run("own findings embedded", 2, `import _ "\S+/fleet"`)
	elsewhere.run("own serve --out own; zgrep -c 'our own text' own/*.gz", 0)
	elsewhere.run("seedbed serve --out bundled; gunzip -t bundled/*.gz", 0)
	s.run("rm go.mod", 0)
	elsewhere.run("own serve --out lost", 2, "that it can't find")
}

func TestRenamedModule(t *testing.T) {
	s := copyCheckout(t)
	s.run("scripts/rename-module example.com/Some-One/seedbed.go", 0)
	s.run(`! git grep -lF "$MODULE/" -- . ':!`+frozen+`'; git diff --stat HEAD -- `+frozen, 0, "^$")
	s.run(`git diff --name-only HEAD | grep '\.go$' | grep -v testdata/ | xargs gofmt -l`, 0, "^$")
	// This key is a hash of the names of functions, which begin with the module path. See scripts/README.md.
	s.run("sed -i 's/site f559faaa435b7919/site cfe497935884c28b/' sim/machinetest/faults_test.go", 0)
	test := func(name, script string) {
		t.Run(name, func(t *testing.T) { shell{t, s.dir, s.env}.run(script, 0) })
	}
	test("types", "GOFLAGS=\"$GOFLAGS -tags=slow\" go run ./internal/dev/typecheck linux/amd64 . fleet")
	for _, dir := range packagesThatKnowThePath(s) {
		test(strings.ReplaceAll(dir, "/", "-"), "go test -vet=off "+dir)
	}
	// These long tests open the frozen files, find the source, and tell the code of a machine from that of Seedbed.
	test("long", "go test -vet=off -tags long ./internal/dev/compatibility ./internal/teach/source")
	test("machines", "go tool simtest -tags long -run 'RareSite|Copie|RenamedFunction' ./sim/machinetest")
	test("fleet", "go -C fleet test -vet=off -run Release .")
	// The frozen repro files name their tests and the functions that panic by the former path.
	test("frozen", `cd integrations/etcdraft/etcd34; cp ../../../`+frozen+`ebdbc4f/repros/integrations/etcdraft/etcd34/* \
		testdata/known; go test -vet=off -v -run TestKnownFailures . | grep -e '--- PASS: TestKnownFailures'`)
}

// packagesThatKnowThePath returns those of the root module whose files use the module path for more than an import.
func packagesThatKnowThePath(s shell) (dirs []string) {
	uses := s.run(`git grep -IE 'module\.(Path|Former)|Some-One/seedbed' -- ':!*.md' |
		grep -vE ':\s*(import )?(\w+ )?"example\.com/[^" ]*"$' | sed -E 's#(/testdata/[^:]*|/[^/:]*):.*##'`, 0)
	tested := s.run(`go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}' ./...`, 0)
	for dir := range strings.FieldsSeq(tested) {
		dir = strings.TrimPrefix(dir, s.dir+"/")
		if slices.Contains(strings.Split(uses, "\n"), dir) {
			dirs = append(dirs, "./"+dir)
		}
	}
	if !slices.Contains(dirs, "./simtest") {
		s.Fatalf("got the packages %q, want simtest among them: it prints commands with the path", dirs)
	}
	return dirs
}
