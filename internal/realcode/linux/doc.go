// Package linux answers the system calls of a Go program from a simulated machine.
//
// A [Kernel] is one boot of a machine. It has descriptors, files, sockets and a process ID, like
// the Linux kernel, but its disk is a [simdisk.Disk], its network carries [tcp.Segment]s and
// [Datagram]s, and its clock is virtual. So every fault of a simulation reaches the program as it
// would in life: a failed sync as EIO, a full disk as ENOSPC, a partition as a connection that
// hangs.
//
// The kernel knows neither the simulation nor the Go runtime. What it needs of them is a [Host].
// System calls come in through [Kernel.Call], messages through [Kernel.Receive].
//
// Only one goroutine uses a kernel at a time. Others run while a call blocks in [Host.Block] or
// [Host.Sleep], and only then.
package linux
