//seedbed:allow no run depends on what it tells the go command

package testinputs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// This file passes inputs between processes. Its files are beside the log, in a directory that the go command removes.

// PassOn leaves files for the binary that will replace this one in the process, and that begins the log anew.
func PassOn(paths []string) error {
	if !Wanted() {
		return nil
	}
	return os.WriteFile(logFile()+".passed", []byte(strings.Join(paths, "\x00")), 0o666)
}

// TakeOver calls [Files] for those of [PassOn].
func TakeOver() {
	if !Wanted() {
		return
	}
	list, _ := os.ReadFile(logFile() + ".passed") // there is none in the first binary
	if len(list) > 0 {
		Files(strings.Split(string(list), "\x00")...)
	}
}

var followed atomic.Int64

// Follow lets a command that runs this test binary log its inputs. After it has ended, merge makes them inputs of this
// test. Only the first call of merge has an effect.
func Follow(cmd *exec.Cmd) (merge func()) {
	if !Wanted() {
		return func() {}
	}
	path := fmt.Sprint(logFile(), ".", followed.Add(1))
	cmd.Args = slices.Insert(cmd.Args, 1, "-"+logFlag+"="+path)
	directory, _ := filepath.Abs(cmd.Dir)
	return sync.OnceFunc(func() {
		log, _ := os.ReadFile(path)
		if len(log) == 0 || !cmd.ProcessState.Success() { // the end of its log may be missing
			NeverCache()
			return
		}
		repeat(string(log), directory)
	})
}

// repeat reads what the log of a process names, which has started in a directory.
func repeat(log, directory string) {
	seen := make(map[[2]string]bool)
	for line := range strings.SplitSeq(log, "\n") {
		operation, name, _ := strings.Cut(line, " ")
		if operation == "chdir" {
			directory = name
		}
		if operation != "getenv" && !filepath.IsAbs(name) {
			name = filepath.Join(directory, name)
		}
		input := [2]string{operation, name}
		if seen[input] {
			continue
		}
		seen[input] = true

		switch operation {
		case "getenv":
			Variables(name)
		case "stat", "chdir":
			_, _ = os.Stat(name)
		case "open":
			reopen(name)
		}
	}
}

// reopen opens a file, unless that might block or have an effect, as with a pipe.
func reopen(name string) {
	info, err := os.Stat(name)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return
	}
	if file, err := os.Open(name); err == nil {
		file.Close()
	}
}
