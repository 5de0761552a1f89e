package container

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
)

// A project is what the tests in the current directory need from the host.
type project struct {
	dir         string
	goEnv       map[string]string
	goVersion   string // such as "go1.26.8"
	mounts      mounts
	others      []string          // the directories of the modules in which the tests may build programs, besides their own
	moduleFiles []string          // the go.mod and go.work files that have been read
	rewritten   map[string]string // the text that some files must have in the container, by their place
}

// readProject asks the go command about the current directory, for some arguments of go test.
func readProject(ctx context.Context, args []string) (_ *project, err error) {
	p := &project{mounts: make(mounts), rewritten: make(map[string]string)}
	if p.dir, err = os.Getwd(); err != nil {
		return nil, err
	}
	names := append([]string{"GOMOD", "GOWORK", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS"}, strings.Fields(goSettings)...)
	if err := (gocmd.Go{}).JSON(ctx, &p.goEnv, append([]string{"env", "-json"}, names...)...); err != nil {
		return nil, err
	}
	p.goVersion = regexp.MustCompile(`^go1\.\d+(\.|rc)\d+`).FindString(p.goEnv["GOVERSION"])
	if p.goVersion == "" {
		return nil, fmt.Errorf("there is no image of %s: choose a release of Go with GOTOOLCHAIN", p.goEnv["GOVERSION"])
	}
	if err := os.MkdirAll(p.goEnv["GOMODCACHE"], 0o777); err != nil { // Docker would make it as root
		return nil, err
	}

	work := p.goEnv["GOWORK"]
	if filepath.IsAbs(work) {
		if err := p.addModuleFile(ctx, "work", work, filepath.Dir(work)); err != nil {
			return nil, err
		}
	} else if filepath.Base(p.goEnv["GOMOD"]) != "go.mod" {
		return nil, fmt.Errorf("%s is in no module: run the command in the module of your tests", p.dir)
	}
	modFiles, _ := goflags.Take(slices.Concat(goflags.Words(p.goEnv["GOFLAGS"]), args), "modfile")
	for _, file := range modFiles {
		if err := p.addModuleFile(ctx, "mod", absolute(p.dir, file), filepath.Dir(p.goEnv["GOMOD"])); err != nil {
			return nil, err
		}
	}
	return p, p.addEnclosing(ctx, p.dir)
}

// addEnclosing adds the modules and the repository around a directory. Tests in a module of their own build programs
// and read files there.
func (p *project) addEnclosing(ctx context.Context, inner string) error {
	home, _ := os.UserHomeDir()
	for dir := inner; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		file := filepath.Join(dir, "go.mod")
		if dir == home && file != p.goEnv["GOMOD"] { // some keep their settings in a repository there
			break
		}
		if _, err := os.Stat(file); err == nil {
			if err := p.addModule(ctx, dir); err != nil {
				return err
			}
		}
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			p.mounts.add(dir)
			if len(p.moduleFiles) > 0 {
				break
			}
		}
	}
	return nil
}

// addModule adds the module in a directory, and its workspace, which need not be that of the tests.
func (p *project) addModule(ctx context.Context, dir string) error {
	file := filepath.Join(dir, "go.mod")
	if err := p.addModuleFile(ctx, "mod", file, dir); err != nil {
		return err
	}
	if file == p.goEnv["GOMOD"] || slices.Contains(p.others, dir) {
		return nil
	}
	p.others = append(p.others, dir)
	work, err := gocmd.Go{Dir: dir}.Output(ctx, "env", "GOWORK")
	if err != nil || !filepath.IsAbs(work) {
		return err
	}
	return p.addModuleFile(ctx, "work", work, filepath.Dir(work))
}

// addModuleFile adds the directories that a file names relative to root. Its kind is "mod" or "work".
func (p *project) addModuleFile(ctx context.Context, kind, file, root string) error {
	if slices.Contains(p.moduleFiles, file) {
		return nil
	}
	p.moduleFiles = append(p.moduleFiles, file)
	p.mounts.add(root)
	var parsed gocmd.ModFile
	if err := (gocmd.Go{}).JSON(ctx, &parsed, kind, "edit", "-json", file); err != nil {
		return err
	}
	var named []string
	for _, use := range parsed.Use {
		named = append(named, use.DiskPath)
		dir := absolute(root, use.DiskPath)
		if err := p.addModuleFile(ctx, "mod", filepath.Join(dir, "go.mod"), dir); err != nil {
			return err
		}
	}
	for _, replacement := range parsed.Replace {
		if replacement.New.Version == "" {
			named = append(named, replacement.New.Path)
		}
	}

	renamed := make(map[string]string)
	for _, name := range named {
		dir := absolute(root, name)
		if isDir(dir) { // one that is unused or vendored may be missing
			p.mounts.add(dir)
		}
		inside := filepath.ToSlash(name)
		if filepath.IsAbs(name) {
			inside = placeOf(inside)
		}
		if inside != name {
			renamed[name] = inside
		}
	}
	if len(renamed) == 0 {
		return nil
	}
	return errors.Join(p.rewrite(file, renamed), p.rewrite(filepath.Join(root, "vendor", "modules.txt"), renamed))
}

// rewrite gives the container a copy of a file with other paths, since Go on Linux refuses those of Windows.
func (p *project) rewrite(file string, renamed map[string]string) error {
	text, err := os.ReadFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	p.rewritten[p.mounts.addPath(file)] = replacePaths(string(text), renamed)
	return err
}

func replacePaths(text string, renamed map[string]string) string {
	var pairs []string
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(renamed))) { // each before those that it begins with
		pairs = append(pairs, strconv.Quote(name), strconv.Quote(renamed[name]), name, renamed[name])
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// download fetches the modules that the tests need, since only the host has the credentials for private ones. It
// returns the packages that the tests import.
func (p *project) download(ctx context.Context, args []string) (imported []string) {
	linux := gocmd.Go{Log: os.Stderr}.With("GOOS=linux")
	for _, dir := range p.others {
		// An error matters only if a test builds a program there, and then that test reports it.
		_, _ = linux.Output(ctx, "list", "-C", dir, "-e", "-deps", "./...")
	}
	list := slices.Concat([]string{"list", "-e", "-deps", "-test", "-f={{.ImportPath}}"}, goflags.Select(args, "tags", "mod", "modfile"))
	text, _ := linux.Output(ctx, append(list, "work", "tool")...) // what is wrong with the module is for go test to say
	return strings.Fields(text)
}

func absolute(dir, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(dir, name)
}
