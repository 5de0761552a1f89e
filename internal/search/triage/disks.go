package triage

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/remains"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// WriteDisks repeats a run, and writes what each server has stored to a directory that is new or empty:
//
//	SERVER/end/         its files at the end of the run
//	SERVER/crash-1.5s/  its files as the crash at that time has left them
//	SERVER/dump.sql     its database
func WriteDisks(ctx context.Context, s *runner.Scenario, r *runner.Result, dir string) error {
	if entries, err := os.ReadDir(dir); err == nil && len(entries) > 0 {
		return fmt.Errorf("%s is not empty: want a new directory", dir)
	}
	config := r.Config
	config.Record = false
	again, err := executor.Executor{Scenario: s}.RunForRemains(ctx, config)
	if err != nil {
		return err
	}
	if again.Hash != r.Hash {
		return errors.New("the run was another one when it was repeated, so its disks would be too: see the doctor command")
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	// The names of files come from the simulated code. Through a root, none of them can lead out of the directory.
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	var all error
	for _, id := range again.World.Servers() {
		if err := writeServer(root, again.World, id); err != nil {
			all = errors.Join(all, fmt.Errorf("%s: %w", again.World.Name(id), err))
		}
	}
	return all
}

func writeServer(root *os.Root, w *engine.World, id sim.NodeID) error {
	kept := remains.Of(w, id)
	server := fileName(w.Name(id))
	if err := errors.Join(kept.Err, root.Mkdir(server, 0o777)); err != nil {
		return err
	}
	if kept.Dump != nil {
		return root.WriteFile(path.Join(server, "dump.sql"), kept.Dump, 0o666)
	}
	disks := make(map[string]*simdisk.Inode)
	for _, crash := range kept.Crashes {
		at := strings.Replace(crash.At.Round(time.Microsecond).String(), "µ", "u", 1)
		disks["crash-"+at] = crash.Files
	}
	if kept.Files != nil {
		disks["end"] = kept.Files
	}
	for name, files := range disks {
		if err := (diskWriter{root, path.Join(server, name)}).write("/", files); err != nil {
			return err
		}
	}
	return nil
}

// fileName returns a name as one element of a path. The files of a node, unlike those of a machine, may have any name.
func fileName(name string) string {
	if strings.Trim(name, ".") == "" {
		return "%2E" + name
	}
	return strings.NewReplacer("/", "%2F", "\x00", "%00").Replace(name)
}

// A diskWriter copies one simulated disk to a real directory.
type diskWriter struct {
	root *os.Root
	top  string // stands for the root directory of the disk
}

// write copies the file or directory that has a path on the simulated disk. Devices and sockets are left out.
func (d diskWriter) write(simulated string, n *simdisk.Inode) error {
	real := path.Join(d.top, simulated)
	switch n.Mode.Type() {
	case fs.ModeDir:
		if err := d.root.Mkdir(real, n.Mode.Perm()|0o700); err != nil {
			return err
		}
		if n.Target != "" {
			return nil // the simulated kernel makes up what is in it, as in /proc
		}
		for _, name := range n.Names() {
			if err := d.write(path.Join(simulated, fileName(name)), n.Entry(name)); err != nil {
				return err
			}
		}
	case fs.ModeSymlink:
		return d.writeLink(simulated, n.Target)
	case 0:
		return d.writeFile(real, n)
	}
	return nil
}

// writeLink makes a link relative, so that it leads to a file of the copy and not to one of this computer.
func (d diskWriter) writeLink(simulated, target string) error {
	if !path.IsAbs(target) {
		target = path.Join(path.Dir(simulated), target)
	}
	relative, err := filepath.Rel(path.Dir(simulated), path.Clean(target))
	if err != nil {
		return err
	}
	return d.root.Symlink(relative, path.Join(d.top, simulated))
}

func (d diskWriter) writeFile(real string, n *simdisk.Inode) error {
	file, err := d.root.OpenFile(real, os.O_WRONLY|os.O_CREATE|os.O_EXCL, n.Mode.Perm()|0o600)
	if err != nil {
		return err
	}
	n.EachPart(func(offset int, data []byte) {
		if err == nil {
			_, err = file.WriteAt(data, int64(offset))
		}
	})
	return errors.Join(err, file.Truncate(n.Size()), file.Close())
}
