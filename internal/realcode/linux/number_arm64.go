//go:build linux

package linux

import (
	"slices"
	"syscall"
)

// machineName is how uname calls the architecture.
const machineName = "aarch64"

// largeFile is O_LARGEFILE, which a 64-bit kernel always sets. Package syscall has 0 for it.
const largeFile = 0x20000

// Numbers of calls that differ between architectures and that package syscall does not have for
// all of them.
const (
	numberFstatat     = syscall.SYS_FSTATAT
	numberRenameat2   = syscall.SYS_RENAMEAT2
	numberMemfdCreate = syscall.SYS_MEMFD_CREATE
)

// numbersOnAMD64 are those of the calls of arm64. There are none if the user asks for the runs of release 012e048a.
var numbersOnAMD64 = func() (numbers []uintptr) {
	setting, _ := syscall.Getenv("SEEDBED_LIKE_AMD64")
	if setting == "0" {
		return nil
	}
	names := namesOn("amd64")
	for own, name := range callNames {
		number := slices.Index(names[:], name)
		if name == "" || number < 0 {
			number = own
		}
		numbers = append(numbers, uintptr(number))
	}
	return numbers
}()

// OnAMD64 returns the number and the result that a call has on amd64, for the trace hash.
func (c *Call) OnAMD64(result uintptr) (uintptr, uintptr) {
	if c.Number == syscall.SYS_FCNTL && c.Int(1) == syscall.F_GETFL {
		// On amd64, each of these pairs has the bits of the other.
		const low, high = syscall.O_DIRECTORY | syscall.O_NOFOLLOW, syscall.O_DIRECT | largeFile
		result = result&^(low|high) | (result&low)<<2 | (result&high)>>2
	}
	if c.Number < uintptr(len(numbersOnAMD64)) {
		return numbersOnAMD64[c.Number], result
	}
	return c.Number, result
}
