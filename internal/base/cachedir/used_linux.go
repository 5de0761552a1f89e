package cachedir

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
	"time"
)

// isRunning reports whether a process executes a file. Linux refuses to open such a file for writing.
func isRunning(path string) bool {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err == nil {
		file.Close()
	}
	return errors.Is(err, syscall.ETXTBSY)
}

func accessed(info fs.FileInfo) time.Time {
	return time.Unix(info.Sys().(*syscall.Stat_t).Atim.Unix())
}
