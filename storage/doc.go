// Package storage simulates the disk of a node, its page cache, and what is left
// on it after a crash.
//
// Data is durable only after a sync, or when it was written back after 30 seconds.
// For each other write, a choice decides at a crash whether it is kept, lost or torn;
// a torn write leaves some of its sectors old and some new. Each sector is as it was
// at some moment. Files have a second thing to
// sync: after a crash, a file that was created, renamed or removed may be as it
// was before, unless the directory was synced with [Disk.SyncDir] (see Pillai
// et al., OSDI 2014).
//
// [Conditions] say what can go wrong:
//
//   - A sync may fail. The data that it should have made durable can still be read,
//     but does not survive a crash, even if a later sync succeeds (Rebello et al.,
//     ATC 2020), unless its page of 4,096 bytes is written again.
//   - A sync may be ignored: it reports success, but makes nothing durable.
//   - A read, a write or a change of names may fail without any effect.
//   - A bit of a sector may flip, or a sector may become unreadable until it is
//     written again.
//   - A write may be misdirected: one of its sectors overwrites another sector of the
//     file. Because of the page cache, the node sees this only after a crash
//     (Bairavasundaram et al., FAST 2008, measured how often such faults happen).
//   - The disk may be slow or full, or run out of blocks or inodes.
//
// State machines use the disk as a [Disk]: one directory of files. The simulated kernel
// of a machine uses the same disk as a tree, which has subdirectories, links, sparse
// and mapped files. Both have the same faults. A Disk promises little more than POSIX
// does, while the tree behaves as on ext4, whose journal keeps changes of metadata in
// order. The page docs/reference/linux/disk.md has the rules of both.
//
// Writes are never misdirected to another file. Permissions and times are durable at
// once.
package storage
