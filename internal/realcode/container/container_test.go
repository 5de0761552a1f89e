package container

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/base/module"
)

func TestFlags(t *testing.T) {
	for args, want := range map[string]string{
		"-v .":                           "[] [-v .]",
		"-container ./...":               "[-container] [./...]",
		". --container=podman -v":        "[-container=podman] [. -v]",
		"-container=false .":             "[] [.]",
		". -args -container":             "[] [. -args -container]",
		"-container-image a -v":          "[-container -container-image a] [-v]",
		"-container-env A=b=c":           "[-container -container-env A=b=c] []",
		"-container-env=SEEDBED_SEEDS=3": "[-container] []",
		"-container=golang":              "want docker or podman",
		"-container podman":              "write -container=podman",
		"-container-image -v":            "want an image",
		"-container-dir missing":         `"missing": want a directory that exists`,
		"-container-env":                 "want NAME or NAME=VALUE",
	} {
		o, rest, err := takeFlags(strings.Fields(args), nil)
		var flags []string
		if o != nil {
			flags = o.flags()
		}
		got := fmt.Sprint(flags, rest, err)
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", args, got, want)
		}
	}
}

func TestTestsKeepTheirOwnFlags(t *testing.T) {
	t.Chdir(tree(t, map[string]string{
		"go.mod":      "module m\n",
		"a/a_test.go": `package a; import "flag"; var _ = flag.Bool("container", false, "")`,
		"b/b_test.go": `package b_test; import _ "m/c"`,
		"c/c.go":      `package c; import "flag"; var s string; func init() { flag.StringVar(&s, "container-image", "", "") }`,
	}))
	t.Setenv("GOWORK", "off")
	for args, want := range map[string]string{
		"-run ^A$ ./a -container":             "[] [-run ^A$ ./a -container]",
		"./a -container -container-image x":   "[-container-image x] [./a -container]",
		"./b -container -container-image x":   "[-container] [./b -container-image x]",
		"-container -container-image x ./...": "[-container -container-image x] [./...]",
	} {
		o, rest, err := TakeFlags(t.Context(), strings.Fields(args))
		var flags []string
		if o != nil {
			flags = o.flags()
		}
		if err != nil || fmt.Sprint(flags, rest) != want {
			t.Errorf("%s: got %v %v and the error %v, want %s", args, flags, rest, err, want)
		}
	}
}

func TestFilesOfTheContainerBelongToTheUser(t *testing.T) {
	for info, want := range map[string]string{
		`{"OSType":"linux","SecurityOptions":["name=seccomp"]}`: "docker 501 20",
		`{"host":{"security":{"rootless":false}}}`:              "docker 501 20",
		`{"host":{"security":{"rootless":true}}}`:               "docker 0 0",
		`{"SecurityOptions":["name=rootless"]}`:                 "docker 0 0",
		`{"OperatingSystem":"Docker Desktop"}`:                  "docker 0 0",
		`{"OSType":"windows"}`:                                  "switch it to Linux",
		`{"ServerErrors":["Cannot connect"]}`:                   "docker info: Cannot connect",
	} {
		got := fmt.Sprint(engineOf("docker", []byte(info), 501, 20))
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", info, got, want)
		}
	}
}

func TestImageHasOnlyServersThatCanRun(t *testing.T) {
	imported := []string{module.Path + "/sim/postgres", module.Path + "/sim/redis"}
	for info, want := range map[string]string{
		`{"Architecture":"x86_64"}`:  "postgresql redis-server",
		`{"host":{"arch":"amd64"}}`:  "postgresql redis-server",
		`{"Architecture":"aarch64"}`: "postgresql",
		`{"host":{"arch":"arm64"}}`:  "postgresql",
	} {
		e, err := engineOf("docker", []byte(info), 501, 20)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(e.servers(imported), " ")
		if got != want {
			t.Errorf("%s: got %s, want %s", info, got, want)
		}
	}
}

func TestMissingEngineIsNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := findEngine(t.Context(), "")
	if err == nil || !strings.Contains(err.Error(), "needs Docker or Podman") {
		t.Errorf("got %v", err)
	}
}

func TestOutputHasThePathsOfTheHost(t *testing.T) {
	for dir, place := range map[string]string{
		"/Users/ann/shop":  "/Users/ann/shop",
		"/tmp":             "/host/tmp",
		"C:/Users/Ann Lee": "/host/c/Users/Ann Lee",
		"//server/share/a": "/host/server/share/a",
	} {
		if placeOf(dir) != place {
			t.Errorf("%s is at %s, want %s", dir, placeOf(dir), place)
		}
		var out strings.Builder
		translator := mounts{place: dir}.translator(&out)
		const format = "Page: %s/a.html\n\t%[1]s/a.go:1"
		for piece := range slices.Chunk(fmt.Appendf(nil, format, place), 4) {
			translator.Write(piece)
		}
		if err := translator.flush(); err != nil || out.String() != fmt.Sprintf(format, dir) {
			t.Errorf("%s: got %q and %v", dir, &out, err)
		}
	}
}

func TestPathsOfWindowsAreReplaced(t *testing.T) {
	renamed := map[string]string{`..\a`: "../a", `..\a\b`: "../a/b", `C:\x y`: "/host/c/x y"}
	got := replacePaths(`a => ..\a; b => ..\a\b; c => "C:\\x y"`, renamed)
	if got != `a => ../a; b => ../a/b; c => "/host/c/x y"` {
		t.Errorf("got %s", got)
	}
}

// tree writes files, in which ROOT stands for their directory, and returns that.
func tree(t *testing.T, files map[string]string) string {
	root, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(strings.ReplaceAll(text, "ROOT", filepath.ToSlash(root))), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestContainerSharesWhatTheTestsNeed(t *testing.T) {
	root := tree(t, map[string]string{
		".git/HEAD":                 "",
		"repo/.git":                 "",
		"repo/service/go.mod":       "module service\nreplace a => ../../a\nreplace gone => ../../gone\n",
		"repo/service/tests/go.mod": "module tests\nreplace b => \"ROOT/b\"\nreplace x => private v1.0.0\n",
		"space/go.work":             "use ./one\nuse ../two\nreplace a => ../a\n",
		"space/one/go.mod":          "module one\n",
		"space/one/tests/go.mod":    "module tests\n",
		"space/one/tests/go.work":   "use .\n",
		"two/go.mod":                "module two\nreplace b => ../b\n",
		"a/go.mod":                  "module a\n",
		"b/go.mod":                  "module b\n",
		"private/key":               "",
	})
	t.Setenv("HOME", root)
	t.Setenv("USERPROFILE", root)
	t.Setenv("XDG_CONFIG_HOME", os.DevNull) // or the telemetry of the go command may write there after the test
	t.Setenv("GOWORK", "")
	for dir, want := range map[string]string{
		"repo/service/tests": "a b repo", "space": "a b space two", "space/one": "a b space two", "a": "a",
		"space/one/tests": "a b space two",
	} {
		t.Chdir(filepath.Join(root, dir))
		p, err := readProject(t.Context(), nil)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.ReplaceAll(strings.Join(p.mounts.outermost(), " "), placeOf(filepath.ToSlash(root))+"/", "")
		if got != want {
			t.Errorf("in %s: got %s, want %s", dir, got, want)
		}
		if work, ok := p.variables(nil, nil)["GOWORK"]; ok {
			t.Errorf("in %s: GOWORK=%s would also apply to the programs of other modules", dir, work)
		}
	}
}

// zipOf returns an archive with one file.
func zipOf(t *testing.T, name, text string) string {
	var archive strings.Builder
	zipped := zip.NewWriter(&archive)
	file, err := zipped.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprint(file, text)
	if err := zipped.Close(); err != nil {
		t.Fatal(err)
	}
	return archive.String()
}

// useProxy makes the go command download only from the subdirectory proxy, and into the subdirectory cache.
func useProxy(t *testing.T, root string) {
	t.Setenv("GOPROXY", "file:///"+strings.TrimPrefix(filepath.ToSlash(root), "/")+"/proxy")
	t.Setenv("GONOPROXY", "none")
	t.Setenv("GOSUMDB", "off")
	t.Setenv("GOWORK", "off")
	t.Setenv("GOMODCACHE", filepath.Join(root, "cache"))
}

func TestHostDownloadsTheModulesOfTheService(t *testing.T) {
	const source = "example.com/private@v1.0.0/a.go"
	root := tree(t, map[string]string{
		"proxy/example.com/private/@v/v1.0.0.mod": "module example.com/private\n",
		"proxy/example.com/private/@v/v1.0.0.zip": zipOf(t, source, "package private"),
		"service/go.mod":       "module service\nrequire example.com/private v1.0.0\n",
		"service/main.go":      `package main; import _ "example.com/private"`,
		"service/tests/go.mod": "module tests\n",
	})
	useProxy(t, root)
	t.Setenv("GOFLAGS", "-mod=mod -modcacherw")
	t.Chdir(filepath.Join(root, "service", "tests"))
	p, err := readProject(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	p.download(t.Context(), nil)
	if _, err := os.Stat(filepath.Join(root, "cache", source)); err != nil {
		t.Error(err)
	}
}

func TestArgumentsAndVariables(t *testing.T) {
	root := tree(t, map[string]string{"m/go.mod": "", "cover/old": "", "traces/old": "", "plans/a": ""})
	place := placeOf(filepath.ToSlash(root))
	p := &project{dir: filepath.Join(root, "m"), mounts: make(mounts), goEnv: map[string]string{"GOFLAGS": "'-tags=a b'"}}

	args := p.arguments([]string{"-run", `.\d`, "-coverprofile", filepath.FromSlash("../cover/c"), filepath.FromSlash("./...")})
	if !slices.Equal(args, []string{"-run", `.\d`, "-coverprofile", place + "/cover/c", "./..."}) {
		t.Errorf("got the arguments %q", args)
	}
	variables := p.variables([]string{
		"SEEDBED_SEED=3", "SEEDBED_POSTGRES=/opt/bin", "PASSWORD=x", "ZONE=a",
		"SEEDBED_TRACE=" + filepath.Join(root, "traces", "new", "t"),
		"SEEDBED_SET=keys=1 faults=" + filepath.Join(root, "plans", "a"),
	}, []string{"ZONE", "SIZE=2"})
	for name, want := range map[string]string{
		"SEEDBED_SEED": "3", "SEEDBED_POSTGRES": "", "PASSWORD": "", "ZONE": "a", "SIZE": "2",
		"SEEDBED_TRACE": place + "/traces/new/t",
		"SEEDBED_SET":   "keys=1 faults=" + place + "/plans/a",
		"GOFLAGS":       `-buildvcs=false "-tags=a b"`,
	} {
		if variables[name] != want {
			t.Errorf("%s is %q, want %q", name, variables[name], want)
		}
	}
	shared := p.mounts.outermost()
	if !slices.Equal(shared, []string{place + "/cover", place + "/plans", place + "/traces"}) {
		t.Errorf("got the directories %q", shared)
	}
}
