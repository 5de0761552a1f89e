//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"path"

	"seedbed.example/storage"
)

// Install copies files to the root directory of the disk, as if they had always been there.
func (k *Kernel) Install(files fs.FS) error {
	k.current()
	directories := map[string]*storage.Inode{".": k.host.Disk().Root()}
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		parent := directories[path.Dir(name)]
		if old := parent.Entry(entry.Name()); old != nil && old.Mode.IsDir() {
			if !entry.IsDir() {
				return fmt.Errorf("%s is a directory on every machine: give the file another name", name)
			}
			directories[name] = old
			return nil
		}
		node, err := k.copyOf(files, name, entry)
		if err != nil {
			return err
		}
		parent.Install(entry.Name(), node)
		directories[name] = node
		return nil
	})
}

// copyOf returns a file with the contents of another one. It has one of three modes, so that a
// run does not depend on the umask of a checkout.
func (k *Kernel) copyOf(files fs.FS, name string, entry fs.DirEntry) (*storage.Inode, error) {
	if entry.IsDir() {
		return k.newInode(fs.ModeDir | 0o755), nil
	}
	if entry.Type() == fs.ModeSymlink {
		node := k.newInode(fs.ModeSymlink | fs.ModePerm)
		target, err := fs.ReadLink(files, name)
		node.Target = target
		return node, err
	}
	info, err := entry.Info()
	if err != nil {
		return nil, err
	}
	mode := fs.FileMode(0o644)
	switch {
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s has the mode %v: want a file, a directory or a symbolic link", name, info.Mode())
	case info.Mode()&0o100 != 0:
		mode = 0o755
	case info.Mode().Perm() == 0o600: // some programs refuse a key that others can read
		mode = 0o600
	}
	data, err := fs.ReadFile(files, name)
	node := k.newInode(mode)
	node.Fill(data)
	return node, err
}
