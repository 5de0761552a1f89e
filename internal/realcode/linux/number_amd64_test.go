//go:build linux

package linux_test

const fstatat, renameat2, statx, syncfs, copyRange, preadv2 = 262, 316, 332, 306, 326, 327

const sendmmsg = 307
