//go:build !linux

package pgserver

import (
	"errors"
	"io"
	"os"
	"syscall"
	"time"
)

// The first of these functions fails, so the others are never called.

var errLinux = errors.New("a real PostgreSQL in a simulation needs Linux")

func serverAccount() (uid, gid int, err error)   { return 0, 0, errLinux }
func inGroup(int, int, int) *syscall.SysProcAttr { return nil }
func tryLock(*os.File) bool                      { return false }
func tempDir() string                            { return "" }
func isOwn(os.FileInfo) bool                     { return false }
func exists(int) bool                            { return false }
func mapFile(*os.File, int) ([]byte, error)      { return nil, errLinux }
func unmap([]byte)                               {}
func wake(*uint32)                               {}
func awaitChange(*uint32, time.Duration)         {}

type socket int

func dial(string) (socket, error)       { return 0, errLinux }
func (socket) write([]byte) int         { return 0 }
func (socket) Read([]byte) (int, error) { return 0, io.EOF }
func (socket) closeWrite()              {}
func (socket) close()                   {}
