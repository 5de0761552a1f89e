package simtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/realcode/container"
	"seedbed.example/internal/realcode/overlay"
)

// An invocation is how the user has started the tests. The commands and paths of a report must work in the directory
// where that was. The go command does not tell it to a test, so it is read from the command lines of the test's parents.
type invocation struct {
	chdir string // the flag -C, which leads from the user's directory to dir; "" if they are the same
	dir   string // in which the go command runs; "" if that is unknown
	tags  string // for the build

	container []string // the flags of the command simtest, if that has started a container
}

// packageDir is the directory of the package under test, even if a test leaves it.
var packageDir, _ = os.Getwd()

var invoked = sync.OnceValue(func() invocation {
	if flagValue("test.paniconexit0") != "true" { // the user has started the binary itself
		return invocation{dir: packageDir}
	}
	found := invocationOf(parents())
	host := container.HostOfTest()
	if host != nil {
		found.chdir, found.container = host.Chdir, host.Flags
	}
	return found
})

// A parent is a process that has started this one, directly or not.
type parent struct {
	args []string
	dir  string // "" if it is unknown. Then an argument with spaces may have been split
}

func (p parent) is(names ...string) bool { return slices.Contains(names, filepath.Base(p.args[0])) }

// invocationOf returns the invocation by some processes, of which each has started the one before it.
func invocationOf(all []parent) invocation {
	fromAnywhere := invocation{chdir: packageDir}
	first := slices.IndexFunc(all, func(p parent) bool { return p.is("go") })
	if first < 0 {
		return fromAnywhere
	}
	found := invocation{dir: all[first].dir, tags: ownTags(all[first].args)}
	fromAnywhere.tags = found.tags
	for _, p := range all[first:] {
		if !p.is("go", "simtest", "seedbed") {
			break
		}
		args := p.args[1:]
		if p.is("go") { // its own -C is next to its verb, and a later one is for the tool that it runs
			args = args[:min(len(args), 3)]
			if len(args) == 3 && goflags.Name(args[1]) != "C" {
				args = args[:2]
			}
		}
		dirs, _ := goflags.Take(args, "C")
		if p.is("seedbed") { // which chooses the directory of the go command by itself
			found.chdir = ""
			if len(dirs) == 0 {
				found.dir = p.dir
			}
		}
		switched := strings.Contains(p.args[0], "toolchain@") // to another version of Go, which does not get the flag
		if switched || len(dirs) > 0 && p.dir == "" {
			return fromAnywhere
		}
		for _, dir := range slices.Backward(dirs) {
			if !filepath.IsAbs(found.chdir) {
				found.chdir = filepath.Join(dir, found.chdir)
			}
		}
	}
	return found
}

// ownTags returns the build tags of a go command, without those that Seedbed has added.
func ownTags(args []string) string {
	values, _ := goflags.Take(args, "tags")
	if len(values) == 0 {
		return ""
	}
	added := strings.Split(overlay.MachineTags+","+overlay.FirstBuildTag, ",")
	tags := strings.Split(values[len(values)-1], ",")
	return strings.Join(slices.DeleteFunc(tags, func(tag string) bool { return slices.Contains(added, tag) }), ",")
}

// parents returns the nearest parents of this process, as far as the system shows them.
func parents() (all []parent) {
	const most = 6 // enough for a fuzz worker of a test that has built itself again, under go tool simtest
	read := parentFromPS
	if runtime.GOOS == "linux" {
		read = parentFromProc
	}
	for pid := os.Getppid(); pid > 0 && len(all) < most; {
		p, next := read(pid)
		if len(p.args) == 0 {
			break
		}
		all, pid = append(all, p), next
	}
	return all
}

var parentLine = regexp.MustCompile(`(?m)^PPid:\s*(\d+)`)

// parentFromProc returns a process and the ID of its parent, or zero values.
func parentFromProc(pid int) (p parent, next int) {
	dir := fmt.Sprint("/proc/", pid)
	line, _ := os.ReadFile(dir + "/cmdline")
	status, _ := os.ReadFile(dir + "/status")
	match := parentLine.FindSubmatch(status)
	if len(line) == 0 || match == nil {
		return parent{}, 0
	}
	p.args = strings.Split(strings.TrimSuffix(string(line), "\x00"), "\x00")
	p.dir, _ = os.Readlink(dir + "/cwd")
	next, _ = strconv.Atoi(string(match[1]))
	return p, next
}

// parentFromPS is parentFromProc for other systems.
func parentFromPS(pid int) (p parent, next int) {
	out, err := exec.Command("ps", "-ww", "-o", "ppid=", "-o", "args=", "-p", strconv.Itoa(pid)).Output()
	words := strings.Fields(string(out))
	if err != nil || len(words) == 0 {
		return parent{}, 0
	}
	next, _ = strconv.Atoi(words[0])
	return parent{args: words[1:]}, next
}

// fromDir returns a path relative to the directory of the go command, or false.
func (in invocation) fromDir(path string) (string, bool) {
	dir, err := filepath.EvalSymlinks(in.dir)
	if in.dir == "" || err != nil {
		return "", false
	}
	pkg, err := filepath.EvalSymlinks(packageDir)
	if err != nil {
		return "", false
	}
	relative, err := filepath.Rel(dir, filepath.Join(pkg, path))
	return relative, err == nil
}

// userPath returns a path in the package's directory as the user can open it. An absolute one stays.
func userPath(file string) string {
	if filepath.IsAbs(file) {
		return file
	}
	relative, ok := invoked().fromDir(file)
	if !ok {
		return filepath.Join(packageDir, file)
	}
	return filepath.ToSlash(filepath.Join(invoked().chdir, relative))
}
