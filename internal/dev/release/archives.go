package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

// A builder builds the command from the module zip, as go install does. So the command knows its version, and finds
// its source for lessons. It has a module cache of its own, because the release may yet be built differently.
type builder struct {
	*release
	goRoot, modules string
	env             []string
}

// A member is a file of an archive.
type member struct {
	name string
	mode fs.FileMode
	data []byte
}

func (r *release) writeArchives(platforms []string, sums string) error {
	if len(platforms) == 0 {
		return nil
	}
	b, err := r.newBuilder(sums)
	if err != nil {
		return err
	}
	for _, platform := range platforms {
		system, architecture, _ := strings.Cut(platform, "/")
		name, program, pack := fmt.Sprintf("seedbed_%s_%s_%s", r.version, system, architecture), "seedbed", packTar
		if system == "windows" {
			name, program, pack = name+".zip", program+".exe", packZip
		} else {
			name += ".tar.gz"
		}
		fmt.Fprintf(r.out, "building %s\n", name)
		members, err := b.members(system, architecture, program)
		if err != nil {
			return err
		}
		data, err := pack(members, r.time)
		if err != nil {
			return err
		}
		if err := writeFile(filepath.Join(r.dir, name), data); err != nil {
			return err
		}
	}
	return nil
}

// newBuilder makes the scratch directory a module that requires the release.
func (r *release) newBuilder(sums string) (*builder, error) {
	goMod, err := r.goMod("go.mod")
	if err != nil {
		return nil, err
	}
	goSum, err := r.git("show", r.commit+":go.sum")
	if err := errors.Join(err, goMod.AddModuleStmt("build"), goMod.AddRequire(r.path, r.version)); err != nil {
		return nil, err
	}
	if err := errors.Join(
		writeFile(filepath.Join(r.scratch, "go.mod"), modfile.Format(goMod.Syntax)),
		writeFile(filepath.Join(r.scratch, "go.sum"), []byte(sums+goSum+"\n")),
	); err != nil {
		return nil, err
	}
	if _, err := output(r.command("go", "mod", "download")); err != nil {
		return nil, err
	}
	text, err := output(r.command("go", "env", "-json", "GOROOT", "GOCACHE", "GOMODCACHE"))
	if err != nil {
		return nil, err
	}
	var user struct{ GOROOT, GOCACHE, GOMODCACHE string }
	if err := json.Unmarshal(text, &user); err != nil {
		return nil, err
	}
	b := &builder{release: r, goRoot: user.GOROOT, modules: filepath.Join(r.scratch, "modules")}
	for _, setting := range os.Environ() { // no other setting of Go may change the result
		if !strings.HasPrefix(setting, "GO") && !strings.HasPrefix(setting, "CGO_") {
			b.env = append(b.env, setting)
		}
	}
	b.env = append(b.env, "GOENV=off", "GOWORK=off", "GOTOOLCHAIN=local", "CGO_ENABLED=0",
		"GOGC=400", // the compiler is faster with more memory
		"GOCACHE="+user.GOCACHE, "GOMODCACHE="+b.modules,
		"GOPROXY="+fileURL(r.dir, "proxy")+","+fileURL(user.GOMODCACHE, "cache", "download"))
	return b, nil
}

func fileURL(elements ...string) string {
	path := "/" + strings.TrimPrefix(filepath.ToSlash(filepath.Join(elements...)), "/")
	return strings.ReplaceAll((&url.URL{Scheme: "file", Path: path}).String(), ",", "%2C")
}

// members builds the command for a platform, and returns the files of its archive.
func (b *builder) members(system, architecture, name string) ([]member, error) {
	file := filepath.Join(b.scratch, name)
	build := b.command(filepath.Join(b.goRoot, "bin", "go"), "build", "-trimpath", "-buildvcs=false", "-modcacherw",
		"-ldflags=-s -w -X "+b.path+"/internal/base/module.commit="+b.commit, "-o", file, b.path+"/cmd/seedbed")
	build.Dir, build.Env = b.scratch, append([]string{"GOOS=" + system, "GOARCH=" + architecture}, b.env...)
	if _, err := output(build); err != nil {
		return nil, err
	}
	program, programErr := os.ReadFile(file)
	license, licenseErr := output(b.command("git", "show", b.commit+":LICENSE"))
	others, err := b.otherLicenses(file)
	return []member{{name, 0o755, program}, {"LICENSE", 0o644, license}, {"THIRD_PARTY_LICENSES", 0o644, others}},
		errors.Join(programErr, licenseErr, err)
}

var licenseName = regexp.MustCompile(`(?i)^(LICEN[CS]E|COPYING|NOTICE)(\.txt|\.md)?$`)

// otherLicenses returns the licenses of Go and of the modules in a program. They must accompany a binary.
func (b *builder) otherLicenses(program string) (text []byte, err error) {
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		return nil, err
	}
	add := func(name, dir string) error {
		entries, err := os.ReadDir(dir)
		before := len(text)
		for _, e := range entries {
			if licenseName.MatchString(e.Name()) && err == nil {
				var license []byte
				license, err = os.ReadFile(filepath.Join(dir, e.Name()))
				text = fmt.Appendf(text, "== %s: %s\n\n%s\n", name, e.Name(), license)
			}
		}
		if err == nil && len(text) == before {
			return fmt.Errorf("%s has no license in %s", name, dir)
		}
		return err
	}
	failures := []error{add(info.GoVersion, b.goRoot)}
	for _, m := range info.Deps {
		path, pathErr := module.EscapePath(m.Path)
		version, err := module.EscapeVersion(m.Version)
		failures = append(failures, pathErr, err, add(m.Path, filepath.Join(b.modules, path+"@"+version)))
	}
	return text, errors.Join(failures...)
}

func packTar(members []member, at time.Time) ([]byte, error) {
	var data bytes.Buffer
	compressed := gzip.NewWriter(&data)
	w := tar.NewWriter(compressed)
	for _, m := range members {
		header := &tar.Header{Name: m.name, Mode: int64(m.mode), Size: int64(len(m.data)), ModTime: at}
		if err := w.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := w.Write(m.data); err != nil {
			return nil, err
		}
	}
	err := errors.Join(w.Close(), compressed.Close())
	return data.Bytes(), err
}

func packZip(members []member, at time.Time) ([]byte, error) {
	var data bytes.Buffer
	w := zip.NewWriter(&data)
	for _, m := range members {
		header := &zip.FileHeader{Name: m.name, Method: zip.Deflate, Modified: at}
		header.SetMode(m.mode)
		file, err := w.CreateHeader(header)
		if err != nil {
			return nil, err
		}
		if _, err := file.Write(m.data); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return data.Bytes(), err
}
