//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"path"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/seeded"
)

// Install copies files to the root directory of the disk, as if they had always been there. Installed has what earlier
// calls have copied, by name. A file that is the same as then is left as the program has made it.
func (k *Kernel) Install(files fs.FS, installed map[string]*seeded.File) error {
	return k.installFiles(files, installed, false)
}

// InstallPinned is Install for files of the system, which no fault of the disk hits. A real host has several copies of its
// certificates, for example.
func (k *Kernel) InstallPinned(files fs.FS, installed map[string]*seeded.File) error {
	return k.installFiles(files, installed, true)
}

func (k *Kernel) installFiles(files fs.FS, installed map[string]*seeded.File, pinned bool) error {
	all, err := seeded.Read(files)
	if err != nil {
		return err
	}
	k.current()
	directories := map[string]*simdisk.Inode{".": k.host.Disk().Root()}
	for i := range all {
		file := &all[i]
		parent, name := directories[path.Dir(file.Name)], path.Base(file.Name)
		if old := parent.Entry(name); old != nil && old.Mode.IsDir() {
			if !file.Mode.IsDir() {
				return fmt.Errorf("%s is a directory on every machine: give the file another name", file.Name)
			}
			directories[file.Name] = old
			continue
		}
		node := k.newInode(file.Mode)
		if file.Equals(installed[file.Name]) && !file.Mode.IsDir() {
			continue
		}
		installed[file.Name] = file
		node.Target = file.Target
		if file.Contents != nil {
			node.FillFrom(file.Contents.Template)
		}
		if pinned {
			node.Pin()
		}
		parent.Install(name, node)
		if file.Mode.IsDir() {
			directories[file.Name] = node
		}
	}
	return nil
}
