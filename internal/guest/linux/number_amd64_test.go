//go:build linux

package linux_test

const fstatat, renameat2 = 262, 316

const sendmmsg = 307
