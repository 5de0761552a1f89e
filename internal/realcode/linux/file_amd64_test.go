//go:build linux

package linux_test

import (
	"encoding/binary"
	"syscall"
	"testing"
	"time"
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

func TestSelectCarriesMicrosecondsOver(t *testing.T) {
	w := newWorld(1)
	var slept time.Duration
	w.machines[1].start(func() {
		timeout := binary.NativeEndian.AppendUint64(make([]byte, 8), 2_500_000)
		if _, errno := w.machines[1].call(syscall.SYS_SELECT, 0, 0, 0, 0, timeout); errno != 0 {
			t.Error(errno)
		}
		slept = w.now
	})
	w.run(time.Minute)
	if slept.Truncate(time.Millisecond) != 2500*time.Millisecond {
		t.Errorf("select has waited for %v", slept)
	}
}
