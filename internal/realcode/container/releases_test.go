//go:build long || slow

package container

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/realcode/releases"
)

// hostWithProxy returns a project whose go command can reach a proxy with the program private.example/shop@v1.0.0.
func hostWithProxy(t *testing.T) *project {
	const shopModule = "module private.example/shop\ngo 1.26\nrequire private.example/library v1.0.0\n"
	root := tree(t, map[string]string{
		"service/go.mod": "module service\n",

		"proxy/private.example/shop/@v/v1.0.0.info": `{"Version": "v1.0.0"}`,
		"proxy/private.example/shop/@v/v1.0.0.mod":  shopModule,
		"proxy/private.example/shop/@v/v1.0.0.zip": zipOf(t, "private.example/shop@v1.0.0/main.go",
			`package main; import _ "private.example/library"`),

		"proxy/private.example/library/@v/v1.0.0.info": `{"Version": "v1.0.0"}`,
		"proxy/private.example/library/@v/v1.0.0.mod":  "module private.example/library\n",
		"proxy/private.example/library/@v/v1.0.0.zip":  zipOf(t, "private.example/library@v1.0.0/a.go", "package library"),
	})
	useProxy(t, root)
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, filepath.Join(root, "home"))
	}
	t.Setenv("XDG_CONFIG_HOME", os.DevNull) // or the telemetry of the go command may write there after the test
	t.Chdir(filepath.Join(root, "service"))
	t.Cleanup(func() { cleanModuleCache(t) }) // its files are read-only
	p, err := readProject(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func cleanModuleCache(t *testing.T) {
	if _, err := (gocmd.Go{}).Output(context.Background(), "clean", "-modcache"); err != nil {
		t.Fatal(err)
	}
}

// cacheOfContainer returns one whose go command shares the module cache, and has some further settings.
func cacheOfContainer(t *testing.T, settings ...string) releases.Cache {
	return releases.Cache{Dir: t.TempDir(), Go: gocmd.Go{}.With(settings...)}
}

// listRelease lists the packages of a program, as a test does during one run of a container.
func listRelease(t *testing.T, host *project, inside releases.Cache, version string) (string, error) {
	f, err := host.startFetcher(t.Context(), func() {})
	if err != nil {
		t.Fatal(err)
	}
	inside.HostDir = filepath.Join(f.dir, requestsName)
	dir, moduleErr := inside.Module(t.Context(), releases.Package{Path: "private.example/shop", Version: version})
	if err := f.stop(); err != nil {
		t.Fatal(err)
	}
	if moduleErr != nil {
		return "", moduleErr
	}
	return inside.Go.With(releases.Settings()...).In(dir).Output(t.Context(), "list", "-deps", "private.example/shop")
}

func TestHostFetchesReleases(t *testing.T) {
	host := hostWithProxy(t)
	inside := cacheOfContainer(t, "GOPROXY=off")
	for _, when := range []string{"at first", "after the downloads were removed"} {
		listed, err := listRelease(t, host, inside, "v1.0.0")
		if err != nil || !strings.Contains(listed, "private.example/library") {
			t.Errorf("%s: got %v and the packages %q", when, err, listed)
		}
		cleanModuleCache(t)
	}

	_, err := listRelease(t, host, inside, "v1.0.1")
	if err == nil {
		t.Fatal("got no error for a version that does not exist")
	}
	onHost, inContainer, _ := strings.Cut(err.Error(), "in the container:")
	if !strings.Contains(onHost, "v1.0.1.info") || !strings.Contains(inContainer, "GOPROXY=off") {
		t.Errorf("got %v, want what each go command has said", err)
	}
}

func TestContainerFetchesWhatTheHostCannot(t *testing.T) {
	host := hostWithProxy(t)
	inside := cacheOfContainer(t, "GOPROXY="+os.Getenv("GOPROXY"))
	t.Setenv("GOPROXY", "off")
	if _, err := listRelease(t, host, inside, "v1.0.0"); err != nil {
		t.Error(err)
	}
}
