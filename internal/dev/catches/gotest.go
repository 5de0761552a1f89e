package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/realcode/overlay"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/testverdict"
)

// A goTest is a system whose test calls simtest.Run once. It is built and searched as a user's test is.
type goTest struct {
	dir       string   // below the root of the repository
	inner     string   // the directory of the package in dir, or ""
	patch     string   // a file in dir that is applied to a copy of it, or ""; dir must then be a module
	tags      string   // of the build
	onlyNodes bool     // it needs no patched runtime
	name      string   // of the test or subtest
	variables []string // that switch its bug on
}

// A binary is a compiled test, and the directory in which it runs.
type binary struct{ path, dir string }

// binaries has a func() (binary, error) for each build, since many rows share one.
var binaries sync.Map

func (g goTest) open(ctx context.Context, scratch string) (sampler, error) {
	key := fmt.Sprintf("%.8x", sha256.Sum256([]byte(g.dir+"\n"+g.inner+"\n"+g.patch+"\n"+g.tags)))
	build := sync.OnceValues(func() (binary, error) { return g.build(ctx, filepath.Join(scratch, key)) })
	shared, _ := binaries.LoadOrStore(key, build)
	built, err := shared.(func() (binary, error))()
	if err != nil {
		return nil, err
	}
	return func(from, seeds uint64) (explore.Sample, error) { return g.sample(ctx, built, from, seeds) }, nil
}

// build compiles the test into a new directory.
func (g goTest) build(ctx context.Context, scratch string) (binary, error) {
	if err := os.Mkdir(scratch, 0o777); err != nil {
		return binary{}, err
	}
	dir, err := filepath.Abs(g.dir)
	if err != nil {
		return binary{}, err
	}
	if g.patch != "" {
		dir = filepath.Join(scratch, "source")
		if err := g.copyPatched(ctx, dir); err != nil {
			return binary{}, err
		}
	}

	built := binary{path: filepath.Join(scratch, "test"), dir: filepath.Join(dir, g.inner)}
	// With -c, simtest would keep debug information, and share nothing with other builds.
	arguments := []string{"tool", "simtest", "-C", built.dir, overlay.NoDebugInformation}
	if g.onlyNodes {
		arguments = []string{"test", "-C", built.dir, "-vet=off"}
	}
	arguments = append(arguments, "-tags="+g.tags, "-c", "-o", built.path)
	_, err = gocmd.Go{}.Output(ctx, arguments...)
	return built, err
}

// copyPatched makes a copy of the module that has the patch, and still uses this clone of Seedbed.
func (g goTest) copyPatched(ctx context.Context, copied string) error {
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	if err := os.CopyFS(copied, os.DirFS(g.dir)); err != nil {
		return err
	}
	apply := exec.CommandContext(ctx, "git", "-C", copied, "apply", g.patch)
	if output, err := apply.CombinedOutput(); err != nil {
		return fmt.Errorf("applying %s: %w\n%s", g.patch, err, output)
	}
	_, err = gocmd.Go{Dir: copied}.Output(ctx, "mod", "edit", "-replace", module.Path+"="+root)
	return err
}

func (g goTest) sample(ctx context.Context, built binary, from, seeds uint64) (explore.Sample, error) {
	result, err := os.CreateTemp(filepath.Dir(built.path), "sample")
	if err != nil {
		return explore.Sample{}, err
	}
	defer result.Close()

	pattern := "^" + strings.ReplaceAll(g.name, "/", "$/^") + "$"
	test := exec.CommandContext(ctx, built.path, "-test.run="+pattern)
	test.Cancel = func() error { return test.Process.Signal(os.Interrupt) } // so that it ends its servers
	test.Dir = built.dir
	// The other cores have other rows.
	test.Env = append(test.Environ(), "GOMAXPROCS=1", fmt.Sprint("SEEDBED_FROM=", from), fmt.Sprint("SEEDBED_SEEDS=", seeds))
	test.Env = append(test.Env, g.variables...)
	testverdict.Request{Sample: result.Name()}.AddTo(test)
	output, err := test.CombinedOutput()
	if err != nil {
		return explore.Sample{}, fmt.Errorf("%s of %s: %w\n%s", g.name, g.dir, err, output)
	}

	var sample explore.Sample
	if err := json.NewDecoder(result).Decode(&sample); err != nil {
		return sample, fmt.Errorf("%s has no test %s that calls simtest.Run:\n%s", g.dir, g.name, output)
	}
	return sample, nil
}
