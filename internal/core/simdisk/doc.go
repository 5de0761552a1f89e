// Package simdisk simulates the disk of a node, as package storage describes it.
//
// State machines use a [Disk] as a [storage.Disk]: one directory of files. The simulated kernel uses the same disk as a
// tree of [Inode]s, which has subdirectories, links, sparse and mapped files. Both have the same faults.
package simdisk
