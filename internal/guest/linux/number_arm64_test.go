//go:build linux

package linux_test

const fstatat, renameat2 = 79, 276

const sendmmsg = 269
