//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/core/simdisk"
)

// current returns the working directory. A program that uses no files needs no disk.
func (k *Kernel) current() *simdisk.Inode {
	if k.working == nil {
		k.mount()
	}
	return k.working
}

// mount makes the files of a new machine that are missing on the disk, and the list of hosts.
func (k *Kernel) mount() {
	k.working = k.host.Disk().Root()
	if k.working.Entry("proc") == nil || k.working.Entry("proc").Target != procTarget {
		k.format()
	}
	k.installExecutable()
	hosts := k.newInode(0o644)
	fillPinned(hosts, k.hostsFile())
	k.install("/etc", fs.ModeDir|0o755).Install("hosts", hosts)
}

// installExecutable gives a Go program an empty file with its name. A native one sees its real file.
func (k *Kernel) installExecutable() {
	if k.installation == nil {
		k.install(k.executable(), 0o755)
	}
}

// format makes the files that a machine has at its first start.
func (k *Kernel) format() {
	for _, name := range strings.Fields("dev etc home root run usr/bin usr/local/bin var/cache var/lib var/log") {
		k.install("/"+name, fs.ModeDir|0o755)
	}
	k.install("/proc", fs.ModeDir|0o555).Target = procTarget
	for _, name := range []string{"/tmp", "/var/tmp", "/dev/shm"} {
		k.install(name, fs.ModeDir|fs.ModeSticky|0o777)
	}
	for _, name := range slices.Sorted(maps.Keys(devices)) {
		k.install("/dev/"+name, fs.ModeDevice|fs.ModeCharDevice|0o666).Target = name
	}
	for number, name := range []string{"stdin", "stdout", "stderr"} {
		k.installLink("/dev/"+name, fmt.Sprint("/proc/self/fd/", number))
	}
	k.installLink("/dev/fd", "/proc/self/fd")
	k.installLink("/var/run", "/run")
	fillPinned(k.install("/etc/passwd", 0o644), "root:x:0:0:root:/root:/bin/sh\n"+
		"nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n")
	fillPinned(k.install("/etc/group", 0o644), "root:x:0:\nnogroup:x:65534:\n")
	for _, g := range generators {
		if strings.HasPrefix(g.path, "/etc/") {
			file := k.install(g.path, 0o644)
			file.Target = g.path
			fillPinned(file, g.text(k))
		}
	}
}

// fillPinned fills a file of the system. Faults of the disk are meant for the program's own.
func fillPinned(file *simdisk.Inode, text string) {
	file.Fill([]byte(text))
	file.Pin()
}

// install returns the file with an absolute path. If that is missing, it makes it for root, and the directories above.
func (k *Kernel) install(name string, mode fs.FileMode) *simdisk.Inode {
	if name == "/" {
		return k.host.Disk().Root()
	}
	directory := k.install(path.Dir(name), fs.ModeDir|0o755)
	node := directory.Entry(path.Base(name))
	if node == nil {
		node = k.newInode(mode)
		if node.User, node.Group = 0, 0; directory.Mode.IsDir() { // the program may have put a file in its place
			directory.Install(path.Base(name), node)
		}
	}
	return node
}

func (k *Kernel) installLink(name, target string) {
	k.install(name, fs.ModeSymlink|fs.ModePerm).Target = target
}

// hostsFile returns /etc/hosts with the addresses of all nodes, except those that only the name server knows.
func (k *Kernel) hostsFile() string {
	var b strings.Builder
	b.WriteString("127.0.0.1 localhost\n::1 localhost\n")
	for n, name := range k.host.Nodes() {
		if n > 0 && name != "" && (k.host.Resolution(n, false) == InHostsFile || !isDomainName(name)) {
			v4, v6 := k.nodeAddresses(n)
			fmt.Fprintf(&b, "%v %s\n%v %s\n", v4, name, v6, name)
		}
	}
	return b.String()
}
