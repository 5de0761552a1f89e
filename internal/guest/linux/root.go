//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"strings"

	"seedbed.example/storage"
)

// current returns the working directory. A program that uses no files needs no disk.
func (k *Kernel) current() *storage.Inode {
	if k.working == nil {
		k.mount()
	}
	return k.working
}

// mount makes the files of a new machine that are missing on the disk, and the list of hosts.
func (k *Kernel) mount() {
	root := k.host.Disk().Root()
	k.working = root
	for _, name := range []string{"dev", "etc", "proc", "root", "tmp"} {
		k.install(root, name, fs.ModeDir|0o755)
	}
	root.Entry("tmp").Mode = fs.ModeDir | fs.ModeSticky | 0o777
	for _, name := range []string{"null", "urandom", "random"} {
		k.install(root.Entry("dev"), name, fs.ModeDevice|fs.ModeCharDevice|0o666)
	}
	for _, f := range []struct{ name, text string }{
		{"hosts", hostsFile(k.host.Nodes())}, {"passwd", "root:x:0:0:root:/root:/bin/sh\n"}, {"group", "root:x:0:\n"},
	} {
		file := k.newInode(0o644)
		file.Fill([]byte(f.text))
		root.Entry("etc").Install(f.name, file)
	}
}

func (k *Kernel) install(directory *storage.Inode, name string, mode fs.FileMode) {
	if directory.Entry(name) == nil {
		directory.Install(name, k.newInode(mode))
	}
}

// hostsFile returns /etc/hosts with the addresses of all nodes.
func hostsFile(nodes []string) string {
	var b strings.Builder
	b.WriteString("127.0.0.1 localhost\n::1 localhost\n")
	for n, name := range nodes {
		if n > 0 && name != "" {
			v4, v6 := nodeAddresses(n)
			fmt.Fprintf(&b, "%v %s\n%v %s\n", v4, name, v6, name)
		}
	}
	return b.String()
}
