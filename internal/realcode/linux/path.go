//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"io/fs"
	"strconv"
	"strings"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

const (
	longestPath = 4096 // with the zero byte at its end
	longestName = 255
	mostLinks   = 40 // symbolic links in a path

	atCurrent         = -100 // AT_FDCWD
	atNoFollow        = 0x100
	atRemoveDirectory = 0x200
	atFollow          = 0x400
	atEmptyPath       = 0x1000
	atEffective       = 0x200 // AT_EACCESS
	atNoAutomount     = 0x800
	atSync            = 0x6000 // AT_STATX_SYNC_TYPE
)

// A location is where a path leads to. The last name of the path may not exist.
type location struct {
	directory *simdisk.Inode // that contains the last name
	name      string         // "." for the root
	node      *simdisk.Inode // nil if there is none
	slash     bool           // the path ends with a slash
}

// special reports whether the last name of the path is none that could be created or removed.
func (l *location) special() bool { return l.name == "." || l.name == ".." }

// A target says which file a path means if its last name is that of a symbolic link.
type target int

const (
	followed target = iota // the file that the link refers to
	linkOnly               // the link, unless the path ends with a slash
	nameOnly               // the link
)

// find follows a path.
func (k *Kernel) find(directory int, path string, last target) (location, syscall.Errno) {
	start := k.current()
	switch {
	case path == "":
		return location{}, syscall.ENOENT
	case len(path) >= longestPath:
		return location{}, syscall.ENAMETOOLONG
	case path[0] != '/' && directory != atCurrent:
		f, errno := k.file(directory)
		if errno != 0 {
			return location{}, errno
		}
		start = f.node
	}
	k.lookup = lookup{start, path}
	links := 0
	return k.follow(start, path, last, &links)
}

func (k *Kernel) follow(start *simdisk.Inode, path string, last target, links *int) (location, syscall.Errno) {
	if path[0] == '/' {
		start = k.host.Disk().Root()
	}
	at := location{directory: start, name: ".", node: start}
	for {
		path = strings.TrimLeft(path, "/")
		switch {
		case path == "" && at.slash && last != nameOnly && at.node != nil && !at.node.Mode.IsDir():
			return location{}, syscall.ENOTDIR
		case path == "":
			return at, 0
		case at.node == nil:
			return location{}, syscall.ENOENT
		case !at.node.Mode.IsDir():
			return location{}, syscall.ENOTDIR
		case k.permit(at.node, mayExecute) != 0:
			return location{}, syscall.EACCES
		}
		name := path
		if slash := strings.IndexByte(path, '/'); slash >= 0 {
			name = path[:slash]
		}
		path = path[len(name):]
		if len(name) > longestName {
			return location{}, syscall.ENAMETOOLONG
		}
		at = location{directory: at.node, name: name, node: k.entry(at.node, name), slash: path != ""}
		if at.node == nil {
			at.node = k.supplyZone(at.directory, name, path)
		}
		if at.node == nil {
			at.node = k.supplyInstalled(at.directory, name)
		}
		if at.node == nil || at.node.Mode.Type() != fs.ModeSymlink ||
			path == "" && last == linkOnly || last == nameOnly && strings.Trim(path, "/") == "" {
			continue
		}
		if *links++; *links > mostLinks {
			return location{}, syscall.ELOOP
		}
		if at.directory.Target == descriptorsTarget {
			at.node = k.behindLink(name)
			continue
		}
		to, errno := k.follow(at.directory, at.node.Target, followed, links)
		if errno != 0 {
			return to, errno
		}
		to.slash = to.slash || at.slash
		at = to
	}
}

// pathOf returns the path that a file was last given.
func pathOf(n *simdisk.Inode) (path string) {
	for ; n != n.Parent(); n = n.Parent() {
		path = "/" + n.Name() + path
	}
	return cmp.Or(path, "/")
}

// existing follows a path to a file that must exist. Flags are those of calls such as newfstatat.
func (k *Kernel) existing(directory int, path string, flags int) (*simdisk.Inode, syscall.Errno) {
	if path == "" && flags&atEmptyPath != 0 {
		if directory == atCurrent {
			return k.current(), 0
		}
		if k.descriptor(directory) == nil {
			return nil, syscall.EBADF
		}
		return k.behindLink(strconv.Itoa(directory)), 0
	}
	last := followed
	if flags&atNoFollow != 0 {
		last = linkOnly
	}
	at, errno := k.find(directory, path, last)
	if errno == 0 && at.node == nil {
		errno = syscall.ENOENT
	}
	return at.node, errno
}
