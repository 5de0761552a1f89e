// Package archive writes a zip file with all that a class without a network needs besides Go.
package archive

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/teach/playground"
	"seedbed.example/internal/teach/source"
)

const archiveText = `Seedbed for a room without a network. Everybody needs Go 1.26 or later.

The course:

    cd seedbed
    go run ./cmd/seedbed learn

The playground, in the browser:

    bin/seedbed-%s serve playground

The directory bin may have the program for other systems too. It needs Go only for lessons;
for those, run it in the directory seedbed.
`

// Write writes the archive to a new file, with the program for each platform, such as "linux/amd64". It calls begin for
// each of its steps. After an error there is no file.
func Write(ctx context.Context, name string, platforms []string, begin source.BeginStep) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	if err := errors.Join(pack(ctx, file, platforms, begin), file.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}

// pack collects the files in a temporary directory, and compresses that.
func pack(ctx context.Context, out io.Writer, platforms []string, begin source.BeginStep) error {
	dir, err := os.MkdirTemp("", "seedbed")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := collect(ctx, dir, platforms, begin); err != nil {
		return err
	}
	_, end := begin(ctx, "compressing")
	defer end()
	w := zip.NewWriter(out)
	return errors.Join(w.AddFS(os.DirFS(dir)), w.Close())
}

// collect writes the files of the archive into a directory.
func collect(ctx context.Context, dir string, platforms []string, begin source.BeginStep) error {
	opening, end := begin(ctx, "finding the source")
	built, err := source.Open(opening, "an archive")
	end()
	if err != nil {
		return err
	}
	defer built.Close()
	clone, err := built.Go().Output(ctx, "list", "-m", "-f", "{{.Dir}}", module.Path)
	if err != nil {
		return err
	}
	if clone == "" {
		return errors.New("an archive needs all of Seedbed, and this module has only vendored parts of it")
	}
	if err := copySource(ctx, clone, filepath.Join(dir, "seedbed")); err != nil {
		return err
	}
	vendoring, end := begin(ctx, "collecting modules")
	vendor := filepath.Join(dir, "seedbed", "vendor")
	_, err = source.Place{Dir: clone, Alone: true}.Go().Output(vendoring, "mod", "vendor", "-o", vendor)
	end()
	if err != nil {
		return err
	}
	for _, platform := range platforms {
		system, architecture, _ := strings.Cut(platform, "/")
		name := "seedbed-" + system + "-" + architecture
		if system == "windows" {
			name += ".exe"
		}
		building, end := begin(ctx, "building the program for "+platform)
		err := built.Build(building, system, architecture, filepath.Join(dir, "bin", name))
		end()
		if err != nil {
			return err
		}
	}
	building, end := begin(ctx, "building the playground")
	defer end()
	if err := playground.Write(building, built, filepath.Join(dir, "playground")); err != nil {
		return err
	}
	text := fmt.Appendf(nil, archiveText, strings.ReplaceAll(platforms[0], "/", "-"))
	return os.WriteFile(filepath.Join(dir, "START.txt"), text, 0o666)
}

// copySource copies the files of Seedbed: of a clone those that git tracks, and of a downloaded module all.
func copySource(ctx context.Context, dir, to string) error {
	if _, err := os.Stat(filepath.Join(dir, ".git")); err != nil {
		if _, err := os.Stat(filepath.Join(dir, "fleet")); err == nil { // a download lacks the nested modules
			return fmt.Errorf("an archive needs a clone or a released version of Seedbed, and %s is a copy", dir)
		}
		return os.CopyFS(to, os.DirFS(dir))
	}
	names, err := exec.CommandContext(ctx, "git", "-C", dir, "ls-files", "-z").Output()
	if err != nil {
		return fmt.Errorf("git ls-files in %s: %w", dir, err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(names), "\x00"), "\x00") {
		if err := copyFile(filepath.Join(dir, name), filepath.Join(to, name)); err != nil {
			return err
		}
	}
	return nil
}

func copyFile(from, to string) error {
	info, err := os.Stat(from)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return errors.Join(os.MkdirAll(filepath.Dir(to), 0o777), os.WriteFile(to, text, info.Mode()))
}
