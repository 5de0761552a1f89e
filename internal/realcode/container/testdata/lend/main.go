//go:build linux

// Command lend mounts a directory read-only, so that the files of root belong to another user there. It is for
// .ci/containers, since the mount of Debian 12 has no option for ID-mapped mounts.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

func main() {
	user := flag.Int("user", 0, "the ID of the user and the group")
	flag.Parse()
	if flag.NArg() != 2 {
		log.Fatal("usage: lend -user ID DIRECTORY MOUNTPOINT")
	}
	if err := lend(flag.Arg(0), flag.Arg(1), *user); err != nil {
		log.Fatalf("an ID-mapped mount of %s: %v", flag.Arg(0), err)
	}
}

func lend(directory, mountPoint string, user int) error {
	// The kernel takes the mapping from a user namespace, and only a new process can make one.
	mapping := []syscall.SysProcIDMap{{ContainerID: 0, HostID: user, Size: 1}}
	holder := exec.Command("cat")
	holder.SysProcAttr = &syscall.SysProcAttr{Cloneflags: unix.CLONE_NEWUSER, UidMappings: mapping, GidMappings: mapping}
	input, err := holder.StdinPipe()
	if err != nil {
		return err
	}
	defer input.Close()
	if err := holder.Start(); err != nil {
		return err
	}
	namespace, err := os.Open(fmt.Sprintf("/proc/%d/ns/user", holder.Process.Pid))
	if err != nil {
		return err
	}
	defer namespace.Close()

	tree, err := unix.OpenTree(unix.AT_FDCWD, directory, unix.OPEN_TREE_CLONE)
	if err != nil {
		return err
	}
	attributes := unix.MountAttr{Attr_set: unix.MOUNT_ATTR_IDMAP | unix.MOUNT_ATTR_RDONLY, Userns_fd: uint64(namespace.Fd())}
	if err := unix.MountSetattr(tree, "", unix.AT_EMPTY_PATH, &attributes); err != nil {
		return err
	}
	return unix.MoveMount(tree, "", unix.AT_FDCWD, mountPoint, unix.MOVE_MOUNT_F_EMPTY_PATH)
}
