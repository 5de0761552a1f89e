package buggify

import "syscall"

func exists(path string) bool { return syscall.Access(path, 0) == nil }
