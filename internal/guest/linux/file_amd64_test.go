//go:build linux

package linux_test

import (
	"syscall"
	"testing"
)

func init() {
	for name, s := range map[string]signature{
		"open":     {syscall.SYS_OPEN, "string int int"},
		"stat":     {syscall.SYS_STAT, "string stat"},
		"lstat":    {syscall.SYS_LSTAT, "string stat"},
		"access":   {syscall.SYS_ACCESS, "string int"},
		"mkdir":    {syscall.SYS_MKDIR, "string int"},
		"rmdir":    {syscall.SYS_RMDIR, "string"},
		"unlink":   {syscall.SYS_UNLINK, "string"},
		"rename":   {syscall.SYS_RENAME, "string string"},
		"link":     {syscall.SYS_LINK, "string string"},
		"symlink":  {syscall.SYS_SYMLINK, "string string"},
		"readlink": {syscall.SYS_READLINK, "string buffer"},
		"chmod":    {syscall.SYS_CHMOD, "string int"},
		"chown":    {syscall.SYS_CHOWN, "string int int"},
		"lchown":   {syscall.SYS_LCHOWN, "string int int"},
	} {
		signatures[name] = s
	}
}

func TestOldCallsAnswerAsLinuxDoes(t *testing.T) { compareWithLinux(t, "testdata/files_amd64/*.txt") }
