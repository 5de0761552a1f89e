//go:build linux && (amd64 || arm64)

package linux

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"path"

	"seedbed.example/internal/core/simdisk"
)

// Install copies files to the root directory of the disk, as if they had always been there. Installed has what earlier
// calls have copied, by name. A file that is the same as then is left as the program has made it.
func (k *Kernel) Install(files fs.FS, installed map[string]string) error {
	return k.installFiles(files, installed, false)
}

// InstallPinned is Install for files of the system, which no fault of the disk hits. A real host has several copies of its
// certificates, for example.
func (k *Kernel) InstallPinned(files fs.FS, installed map[string]string) error {
	return k.installFiles(files, installed, true)
}

func (k *Kernel) installFiles(files fs.FS, installed map[string]string, pinned bool) error {
	k.current()
	directories := map[string]*simdisk.Inode{".": k.host.Disk().Root()}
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
		node, data, err := k.copyOf(files, name, entry)
		if err != nil {
			return err
		}
		content := fmt.Sprintf("%v %q %x", node.Mode, node.Target, sha256.Sum256(data))
		if installed[name] == content && !entry.IsDir() {
			return nil
		}
		installed[name] = content
		if len(data) > 0 {
			node.Fill(data)
		}
		if pinned {
			node.Pin()
		}
		parent.Install(entry.Name(), node)
		directories[name] = node
		return nil
	})
}

// copyOf returns an empty file like another one, and the contents of that.
// It has one of three modes, so that a
// run does not depend on the umask of a checkout.
func (k *Kernel) copyOf(files fs.FS, name string, entry fs.DirEntry) (*simdisk.Inode, []byte, error) {
	if entry.IsDir() {
		return k.newInode(fs.ModeDir | 0o755), nil, nil
	}
	if entry.Type() == fs.ModeSymlink {
		node := k.newInode(fs.ModeSymlink | fs.ModePerm)
		target, err := fs.ReadLink(files, name)
		node.Target = target
		return node, nil, err
	}
	info, err := entry.Info()
	if err != nil {
		return nil, nil, err
	}
	mode := fs.FileMode(0o644)
	switch {
	case !info.Mode().IsRegular():
		return nil, nil, fmt.Errorf("%s has the mode %v: want a file, a directory or a symbolic link", name, info.Mode())
	case info.Mode()&0o100 != 0:
		mode = 0o755
	case info.Mode().Perm() == 0o600: // some programs refuse a key that others can read
		mode = 0o600
	}
	data, err := fs.ReadFile(files, name)
	return k.newInode(mode), data, err
}
