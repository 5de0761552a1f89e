//go:build linux

package linux_test

const fstatat, renameat2, statx, syncfs, copyRange, preadv2 = 79, 276, 291, 267, 285, 286

const sendmmsg = 269
