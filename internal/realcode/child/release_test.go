//go:build linux && (amd64 || arm64)

package child

import (
	"archive/zip"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// publish adds version v1.0.0 of a module with one Go file to the directory of a proxy.
func publish(t *testing.T, proxy, module, directives, file, code string) {
	goMod := []byte("module " + module + "\n" + directives)
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	add := func(name string, data []byte) error {
		f, err := w.Create(module + "@v1.0.0/" + name)
		if err == nil {
			_, err = f.Write(data)
		}
		return err
	}
	err := errors.Join(add("go.mod", goMod), add(file, []byte(code)), w.Close(),
		os.CopyFS(filepath.Join(proxy, module, "@v"), fstest.MapFS{
			"v1.0.0.info": {Data: []byte(`{"Version":"v1.0.0"}`)},
			"v1.0.0.mod":  {Data: goMod},
			"v1.0.0.zip":  {Data: archive.Bytes()},
		}))
	if err != nil {
		t.Fatal(err)
	}
}

func TestReleaseIsBuiltAsItsOwnMainModule(t *testing.T) {
	proxy := t.TempDir()
	publish(t, proxy, "fork.example/a", "", "a.go", "package a")
	publish(t, proxy, "app.example/api", "", "api.go", "package api")
	publish(t, proxy, "app.example/server", `
		go 1.23
		godebug panicnil=1
		require (
			app.example/api v1.0.0
			gone.example/a v0.0.0
		)
		replace app.example/api => ../api
		replace gone.example/a => fork.example/a v1.0.0
	`, "cmd/main.go", `package main; import (_ "app.example/api"; _ "gone.example/a")`)
	publish(t, proxy, "app.example/future", "go 1.99.0", "main.go", "package main")

	modules := t.TempDir()
	use := func(target string) (*builder, error) {
		b, err := newBuilder(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		b.Toolchain.Cache, b.Env = t.TempDir(), []string{"GOPROXY=file://" + proxy, "GOSUMDB=off", "GOMODCACHE=" + modules}
		return b, b.useRelease(target, "v1.0.0", "")
	}
	b, err := use("app.example/server/cmd")
	defer b.Go().In(modules).Output(b.ctx, "clean", "-modcache") // its files are read-only
	if err != nil {
		t.Fatal(err)
	}
	// A damaged module is made again.
	goMod := filepath.Join(b.Dir, "go.mod")
	for _, damage := range []func(string) error{os.Remove, func(path string) error { return os.Truncate(path, 15) }} {
		if err := errors.Join(damage(goMod), b.useRelease("app.example/server/cmd", "v1.0.0", "")); err != nil {
			t.Fatal(err)
		}
	}
	listed, err := b.Go().Output(b.ctx, "list", "-deps", "-f={{.Module}} {{.DefaultGODEBUG}}", "app.example/server/cmd")
	for _, want := range []string{"gone.example/a v0.0.0 => fork.example/a v1.0.0", "panicnil=1", "randseednop=0"} {
		if err != nil || !strings.Contains(listed, want) {
			t.Errorf("got %v, and no %q in:\n%s", err, want, listed)
		}
	}
	for _, test := range [][2]string{{"app.example/future", "requires go >= 1.99"}, {"app.example/none", "no such file"}} {
		if _, err := use(test[0]); err == nil || !strings.Contains(err.Error(), test[1]) {
			t.Errorf("%s: got %v, want %q", test[0], err, test[1])
		}
	}
}
