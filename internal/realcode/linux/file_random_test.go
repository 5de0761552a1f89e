//go:build linux && (amd64 || arm64)

package linux_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"

	"pgregory.net/rapid"
)

// randomLines are calls with random parts: $f is a descriptor, $m a mapping, $p a path, $n an offset
// and $t some text. $F and $M are the last ones of the line again.
var randomLines = strings.Split(fmt.Sprintf(`
$f = openat AT $p O_RDWR|O_CREAT 0644
$f = openat AT $p O_RDWR|O_CREAT 0644
$f = openat AT $p O_RDWR|O_CREAT|O_TRUNC 0644
$f = openat AT $p O_RDWR|O_CREAT|O_EXCL|O_APPEND 0644
$f = openat AT $p O_RDWR|O_APPEND|O_DSYNC 0
$f = openat AT $p O_RDONLY 0
$f = openat $f $p O_RDONLY|O_NOFOLLOW 0
$f = dup $f
close $f
write $f $t
write $f $t
pwrite $f $t $n
pwrite $f $t $n
read $f $n
pread $f 300000 0
pread $f 300 $n
lseek $f $n SEEK_SET
lseek $f $n SEEK_CUR
lseek $f 0 SEEK_END
ftruncate $f $n
ftruncate $f $n
truncate $p $n
fallocate $f 0 $n 5000
fsync $f
fstat $f
fstatat AT $p 0
fstatat AT $p AT_SYMLINK_NOFOLLOW
mkdirat AT $p 0755
mkdirat AT $p 0755
unlinkat AT $p 0
unlinkat AT $p AT_REMOVEDIR
renameat AT $p AT $p
renameat AT $p AT $p
renameat $f $p AT $p
linkat AT $p AT $p 0
symlinkat a AT $p
symlinkat a/b AT $p
symlinkat ../c AT $p
readlinkat AT $p 100
lseek $f 0 SEEK_SET; getdents $F 10000; lseek $F 0 SEEK_SET
flock $f LOCK_SH|LOCK_NB
flock $f LOCK_EX|LOCK_NB
flock $f LOCK_UN
lock $f F_OFD_SETLK F_WRLCK SEEK_SET $n 10000
lock $f F_OFD_SETLK F_RDLCK SEEK_SET $n 10000
lock $f F_OFD_SETLK F_UNLCK SEEK_SET $n 10000
lock $f F_SETLK F_WRLCK SEEK_SET $n 0
lock $f F_OFD_GETLK F_WRLCK SEEK_SET $n 10000
ftruncate $f %d; $m = mmap %[1]d PROT_READ|PROT_WRITE MAP_SHARED $F 0; store $M $n $t; pwrite $F $t $n; load $M 0 %[1]d; pread $F %[1]d 0
ftruncate $f %[1]d; $m = mmap %[1]d PROT_READ|PROT_WRITE MAP_SHARED $F 0; store $M $n $t; ftruncate $F $n; ftruncate $F %[1]d; pread $F %[1]d 0
fsync $f; pread $f 300000 0`[1:], mappedLength), "\n")

// fill replaces the random parts of a line.
func fill(t *rapid.T, line string) string {
	var b strings.Builder
	var descriptor, mapping int
	for {
		before, rest, found := strings.Cut(line, "$")
		b.WriteString(before)
		if !found {
			return b.String()
		}
		switch rest[0] {
		case 'f':
			descriptor = rapid.IntRange(0, 3).Draw(t, "descriptor")
			fmt.Fprint(&b, "f", descriptor)
		case 'F':
			fmt.Fprint(&b, "f", descriptor)
		case 'm':
			mapping = rapid.IntRange(0, 1).Draw(t, "mapping")
			fmt.Fprint(&b, "m", mapping)
		case 'M':
			fmt.Fprint(&b, "m", mapping)
		case 'p':
			b.WriteString(rapid.SampledFrom([]string{"a", "b", "c", "a/a", "a/b", "b/a", "a/../b", "a/", "a/a/c", ".", "b/.."}).Draw(t, "path"))
		case 'n':
			fmt.Fprint(&b, rapid.OneOf(rapid.IntRange(0, 10), rapid.IntRange(0, 10000), rapid.IntRange(60000, 280000)).Draw(t, "offset"))
		case 't':
			letter := rapid.SampledFrom([]string{"x", "y", "abc"}).Draw(t, "letter")
			fmt.Fprint(&b, letter, "*", rapid.OneOf(rapid.IntRange(1, 10), rapid.IntRange(1, 9000)).Draw(t, "length"))
		}
		line = rest[1:]
	}
}

func TestRandomCallsAnswerAsLinuxDoes(t *testing.T) { rapid.Check(t, sameAnswers(t)) }

func FuzzRandomCalls(f *testing.F) { f.Fuzz(rapid.MakeFuzz(sameAnswers(f))) }

// sameAnswers returns the property that both kernels give the same answers to any sequence of calls.
func sameAnswers(t testing.TB) func(*rapid.T) {
	real, simulation := prepare(t)
	ext4 := onExt4(t)
	runs := 0
	return func(rt *rapid.T) {
		runs++
		for _, s := range []*script{real, simulation} {
			s.reset()
			s.names = map[string]int{"f0": -1, "f1": -1, "f2": -1, "f3": -1, "m0": -1, "m1": -1}
			s.run(fmt.Sprintf("mkdirat AT ../%d 0755", runs))
			s.run(fmt.Sprintf("chdir ../%d", runs))
		}
		var transcript strings.Builder
		for range rapid.IntRange(1, 60).Draw(rt, "calls") {
			for line := range strings.SplitSeq(fill(rt, rapid.SampledFrom(randomLines).Draw(rt, "call")), "; ") {
				want, got := real.run(line), simulation.run(line)
				fmt.Fprintf(&transcript, "%s  -> %s\n", line, want)
				switch {
				case got == want, dependsOnVersion(line, want, got):
				case !ext4 && dependsOnFileSystem(real, line, want, got):
				default:
					rt.Fatalf("%sthe simulated kernel answers %s", &transcript, got)
				}
			}
		}
	}
}

// dependsOnFileSystem reports whether other file systems than ext4 may give the real answer to a call.
func dependsOnFileSystem(kernel *script, line, real, simulated string) bool {
	words := strings.Fields(line)
	switch words[0] {
	case "lseek", "read": // each has its own positions in a directory, and a read first checks its position
		return strings.HasPrefix(kernel.run("fstat "+words[1]), "0 mode 40")
	case "renameat": // POSIX allows both errors
		return real == syscall.EEXIST.Error() && simulated == syscall.ENOTEMPTY.Error()
	}
	return false
}

// dependsOnVersion reports whether versions of Linux give these two answers to a call. To rename the file a/b to "a/" is
// wrong twice: the slash asks for a directory, and a is not empty. The simulation checks the slash first, as older
// kernels do. Linux 7 checks it second.
func dependsOnVersion(line, real, simulated string) bool {
	hasSlash := strings.Contains(line+" ", "/ ")
	return strings.HasPrefix(line, "renameat ") && hasSlash &&
		real == syscall.ENOTEMPTY.Error() && simulated == syscall.ENOTDIR.Error()
}
