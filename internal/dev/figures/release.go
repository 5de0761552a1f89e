package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// A release is a version of a module that the tests in a directory use.
type release struct {
	dir, module string
	version     string // "" for the one in go.mod
	patch       string // "PAGE#HEADING": the diff in this section of a page in integrations is applied; "" for none
}

// build compiles the tests with the release, into a new directory in temp. It also returns the version.
func (r release) build(ctx context.Context, temp string) (*testBinary, string, error) {
	restore := useGo(neededGo[r.dir])
	defer restore()
	temp, err := os.MkdirTemp(temp, "")
	if err != nil {
		return nil, "", err
	}
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(r.dir, name))
		if err != nil {
			return nil, "", err
		}
		if err := os.WriteFile(filepath.Join(temp, name), text, 0o644); err != nil {
			return nil, "", err
		}
	}
	modfile := "-modfile=" + filepath.Join(temp, "go.mod")
	if r.version != "" {
		if _, err := outputOf(ctx, r.dir, "", "go", "mod", "edit", modfile, "-require="+r.module+"@"+r.version); err != nil {
			return nil, "", err
		}
	}
	text, err := outputOf(ctx, r.dir, "", "go", "mod", "download", modfile, "-json", r.module)
	if err != nil {
		return nil, "", err
	}
	var module struct{ Version, Dir string }
	if err := json.Unmarshal(text, &module); err != nil {
		return nil, "", err
	}
	if r.patch != "" {
		patched, err := r.patched(ctx, module.Dir)
		if err != nil {
			return nil, "", fmt.Errorf("patch %s: %w", r.patch, err)
		}
		if _, err := outputOf(ctx, r.dir, "", "go", "mod", "edit", modfile, "-replace="+r.module+"="+patched); err != nil {
			return nil, "", err
		}
	}
	b := &testBinary{path: filepath.Join(temp, "test"), dir: r.dir, tests: ".", flags: []string{modfile, "-mod=mod", "-vet=off"}}
	if !strings.Contains(r.dir, "etcdraft") { // all others have machines
		b.overlay, b.flags, b.env = true, append(b.flags, "-ldflags=-s=false"), []string{"CGO_ENABLED=0"}
	}
	return b, strings.TrimSuffix(module.Version, "+incompatible"), b.build(ctx)
}

// patched returns a copy of the module in source with the patch. The copy is kept, so that it is compiled only once.
func (r release) patched(ctx context.Context, source string) (string, error) {
	diff, err := readPatch(r.patch)
	if err != nil {
		return "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "seedbed-figures", fmt.Sprintf("%.8x", sha256.Sum256([]byte(source+diff))))
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	unfinished := fmt.Sprint(dir, ".", os.Getpid())
	defer os.RemoveAll(unfinished)
	if err := os.CopyFS(unfinished, os.DirFS(source)); err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(source, "go.mod")); err != nil { // it is older than modules
		if err := os.WriteFile(filepath.Join(unfinished, "go.mod"), []byte("module "+r.module+"\n"), 0o644); err != nil {
			return "", err
		}
	}
	// With --git-dir, git ignores a repository that contains the cache.
	if _, err := outputOf(ctx, unfinished, diff, "git", "--git-dir=none", "apply", "--unidiff-zero"); err != nil {
		return "", err
	}
	return dir, os.Rename(unfinished, dir)
}

var diffBlock = regexp.MustCompile("(?s)```diff\n(.*?)```")

// readPatch returns the diff that "PAGE#HEADING" names.
func readPatch(name string) (string, error) {
	page, heading, _ := strings.Cut(name, "#")
	paths, _ := filepath.Glob(filepath.Join("integrations", "*", "findings", page+".md"))
	others, _ := filepath.Glob(filepath.Join("integrations", "*", page+".md"))
	paths = append(paths, others...)
	if len(paths) != 1 {
		return "", fmt.Errorf("integrations has the pages %q, want one %s.md", paths, page)
	}
	path := paths[0]
	text, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	_, section, _ := strings.Cut(string(text), "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	match := diffBlock.FindStringSubmatch(section)
	if match == nil {
		return "", fmt.Errorf("%s has no section %q with a diff", path, heading)
	}
	return match[1], nil
}

// outputOf runs a program in dir, and returns its standard output.
func outputOf(ctx context.Context, dir, input, program string, args ...string) ([]byte, error) {
	var errors strings.Builder
	command := exec.CommandContext(ctx, program, args...)
	command.Dir, command.Stdin, command.Stderr = dir, strings.NewReader(input), &errors
	output, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%v: %w\n%s%s", command, err, output, &errors)
	}
	return output, nil
}
