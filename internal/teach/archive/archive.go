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
	"path"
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
	w := archive{zip.NewWriter(file), begin}
	if err := errors.Join(w.fill(ctx, platforms), w.Close(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}

func (w archive) fill(ctx context.Context, platforms []string) error {
	opening, end := w.begin(ctx, "finding the source")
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
	if err := w.copySource(ctx, clone); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "seedbed")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	if err := w.addModules(ctx, clone, filepath.Join(dir, "vendor")); err != nil {
		return err
	}
	for _, platform := range platforms {
		if err := w.addProgram(ctx, built, platform, filepath.Join(dir, "program")); err != nil {
			return err
		}
	}
	if err := w.addPlayground(ctx, built, filepath.Join(dir, "playground")); err != nil {
		return err
	}
	return w.add("START.txt", 0o666, strings.NewReader(fmt.Sprintf(archiveText, strings.ReplaceAll(platforms[0], "/", "-"))))
}

func (w archive) addModules(ctx context.Context, clone, scratch string) error {
	ctx, end := w.begin(ctx, "collecting modules")
	defer end()
	if _, err := (source.Place{Dir: clone, Alone: true}).Go().Output(ctx, "mod", "vendor", "-o", scratch); err != nil {
		return err
	}
	return w.copyAll("seedbed/vendor", scratch)
}

func (w archive) addProgram(ctx context.Context, built *source.Program, platform, scratch string) error {
	ctx, end := w.begin(ctx, "building the program for "+platform)
	defer end()
	system, architecture, _ := strings.Cut(platform, "/")
	if err := built.Build(ctx, system, architecture, scratch); err != nil {
		return err
	}
	name := "bin/seedbed-" + system + "-" + architecture
	if system == "windows" {
		name += ".exe"
	}
	return w.copy(name, scratch)
}

func (w archive) addPlayground(ctx context.Context, built *source.Program, scratch string) error {
	ctx, end := w.begin(ctx, "building the playground")
	defer end()
	if err := playground.Write(ctx, built, scratch); err != nil {
		return err
	}
	return w.copyAll("playground", scratch)
}

// An archive is a zip file that is being written.
type archive struct {
	*zip.Writer
	begin source.BeginStep
}

// copySource adds the files of Seedbed: of a clone those that git tracks, and of a downloaded module all.
func (w archive) copySource(ctx context.Context, dir string) error {
	if _, err := os.Stat(filepath.Join(dir, ".git")); err != nil {
		if _, err := os.Stat(filepath.Join(dir, "fleet")); err == nil { // a download lacks the nested modules
			return fmt.Errorf("an archive needs a clone or a released version of Seedbed, and %s is a copy", dir)
		}
		return w.copyAll("seedbed", dir)
	}
	names, err := exec.CommandContext(ctx, "git", "-C", dir, "ls-files", "-z").Output()
	if err != nil {
		return fmt.Errorf("git ls-files in %s: %w", dir, err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(names), "\x00"), "\x00") {
		if err := w.copy(path.Join("seedbed", name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// copyAll adds the files in a directory.
func (w archive) copyAll(name, dir string) error {
	return filepath.WalkDir(dir, func(file string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		inside, err := filepath.Rel(dir, file)
		return errors.Join(err, w.copy(path.Join(name, filepath.ToSlash(inside)), file))
	})
}

func (w archive) copy(name, from string) error {
	file, err := os.Open(from)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	return w.add(name, info.Mode(), file)
}

func (w archive) add(name string, mode os.FileMode, text io.Reader) error {
	header := &zip.FileHeader{Name: name, Method: zip.Deflate}
	header.SetMode(mode | 0o200) // files in the module cache are read-only
	to, err := w.CreateHeader(header)
	if err == nil {
		_, err = io.Copy(to, text)
	}
	return err
}
