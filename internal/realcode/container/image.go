package container

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
)

// debianRelease is the one whose servers an image gets. It is named, so that they don't change when the official image
// moves on. Its PostgreSQL is version 17, which .ci/slow and .ci/arm64 test.
const debianRelease = "trixie"

// servers returns the packages of Debian with the servers that some packages of Go need.
func (e *engine) servers(imported []string) (packages []string) {
	if slices.Contains(imported, module.Path+"/sim/postgres") {
		packages = append(packages, "postgresql")
	}
	if slices.Contains(imported, module.Path+"/sim/redis") && !e.arm64 { // it is a native program, and those need amd64
		packages = append(packages, "redis-server")
	}
	return packages
}

// image returns the official image of a version of Go, with more packages of Debian. It builds such an image once.
func (e *engine) image(ctx context.Context, goVersion string, packages []string) (string, error) {
	tag := strings.TrimPrefix(goVersion, "go")
	official := "docker.io/library/golang:" + tag
	if len(packages) == 0 {
		return official, nil
	}
	name := "localhost/seedbed:" + strings.Join(slices.Concat([]string{tag}, packages), "-")
	if err := exec.CommandContext(ctx, e.command, "image", "inspect", name).Run(); err == nil {
		return name, nil
	}

	dir, err := os.MkdirTemp("", "seedbed-image-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	recipe := "FROM " + official + "-" + debianRelease + "\nRUN apt-get update && DEBIAN_FRONTEND=noninteractive " +
		"apt-get install -y --no-install-recommends " + strings.Join(packages, " ") + "\n"
	if err := os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte(recipe), 0o666); err != nil {
		return "", err
	}
	fmt.Fprintf(os.Stderr, "simtest: building the image %s. This happens once.\n", name)
	build := exec.CommandContext(ctx, e.command, "build", "--tag", name, dir)
	build.Stdout, build.Stderr = os.Stderr, os.Stderr
	if err := build.Run(); err != nil {
		// The error is not wrapped, or its exit code would pass for that of the tests.
		return "", fmt.Errorf("%s build: %v. To use an image of your own, name it with -container-image", e.command, err)
	}
	return name, nil
}
