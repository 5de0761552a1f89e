//go:build linux && (amd64 || arm64)

//seedbed:allow it shows files of the computer, which do not change during a test

package native

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/linux"
)

// An Installation is the part of this computer's files that a program sees. It implements [linux.Installation], and
// remembers what it has found, since each start of the program asks for the same.
type Installation struct {
	roots   []string // the files, and the directories with all that is below them
	entries memo     // by path: a linux.InstalledEntry, or nil
	names   memo     // by path: a []string
	patches memo     // by path: a linux.Patch
}

// A memo is a map that several goroutines may use. It is no [sync.Map], because the compiler would instantiate the
// generic type inside of that again for each package that names a sim.World.
type memo struct {
	mu     sync.RWMutex
	values map[string]any
}

func (m *memo) Load(path string) (value any, known bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	value, known = m.values[path]
	return value, known
}

func (m *memo) Store(path string, value any) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.values == nil {
		m.values = make(map[string]any)
	}
	m.values[path] = value
}

// systemRoots have what the distribution has installed. Its settings and data stay hidden, so that runs don't depend on them.
var systemRoots = []string{
	"/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives", "/etc/ld.so.cache",
}

// searchPaths are the variables in which loaders and interpreters find further directories.
var searchPaths = []string{"LD_LIBRARY_PATH", "NODE_PATH", "PYTHONPATH"}

// projectFiles are in the top directory of a project.
var projectFiles = []string{".git", "package.json", "pyproject.toml", "requirements.txt"}

// SearchPaths returns those settings of an environment on which the files of a program depend.
func SearchPaths(env []string) []string {
	return slices.DeleteFunc(slices.Clone(env), func(setting string) bool {
		name, _, _ := strings.Cut(setting, "=")
		return !slices.Contains(searchPaths, name)
	})
}

func installationOf(p *Program, env []string) *Installation {
	roots := slices.Clone(systemRoots)
	for _, executable := range []string{p.Command[0], p.Executable()} {
		roots = append(roots, executable, prefixOf(executable))
	}
	for _, library := range p.Libraries {
		roots = append(roots, library, resolved(library))
	}
	if p.Interpreter != "" {
		roots = append(roots, projectOf(p.Path), projectOf(resolved(p.Path)))
	}
	for _, setting := range SearchPaths(env) {
		_, list, _ := strings.Cut(setting, "=")
		for _, dir := range filepath.SplitList(list) {
			roots = append(roots, filepath.Clean(dir))
		}
	}

	roots = slices.DeleteFunc(roots, func(root string) bool { return !filepath.IsAbs(root) || root == "/" })
	roots = append(roots, p.Path) // if its directory is the root
	sorted.Strings(roots)
	files := new(Installation)
	for _, root := range roots {
		if !files.Covers(root) {
			files.roots = append(files.roots, root)
		}
	}
	return files
}

// isShared reports whether a directory has the files of many things, and so belongs to no program.
func isShared(dir string) bool {
	home, _ := os.UserHomeDir()
	return dir == home || slices.Contains([]string{"/", "/home", "/tmp", "/var", "/var/tmp"}, dir)
}

// prefixOf returns the directory into which an executable was installed, such as an environment of conda, or "".
func prefixOf(executable string) string {
	dir := filepath.Dir(executable)
	if (filepath.Base(dir) == "bin" || filepath.Base(dir) == "sbin") && !isShared(filepath.Dir(dir)) {
		return filepath.Dir(dir)
	}
	return ""
}

// projectOf returns the directory below which a script may find its modules.
func projectOf(script string) string {
	for dir := filepath.Dir(script); !isShared(dir); dir = filepath.Dir(dir) {
		for _, name := range projectFiles {
			if _, err := os.Lstat(filepath.Join(dir, name)); err == nil {
				return dir
			}
		}
	}
	return filepath.Dir(script)
}

func within(path, dir string) bool {
	rest, ok := strings.CutPrefix(path, dir)
	return ok && (rest == "" || rest[0] == '/' || dir == "/")
}

// Covers implements [linux.Installation].
func (in *Installation) Covers(path string) bool {
	return slices.ContainsFunc(in.roots, func(root string) bool { return within(path, root) })
}

// Hides implements [linux.Installation]. Libraries look for settings in many places, and do without them, so those of the
// system and the user don't count.
func (in *Installation) Hides(path string) bool {
	ofSystem := func(dir string) bool { return within(path, dir) }
	if slices.ContainsFunc([]string{"/dev", "/etc", "/proc", "/run", "/sys", "/var"}, ofSystem) || strings.Contains(path, "/.") {
		return false
	}
	_, err := os.Stat(path)
	return err == nil
}

// leadsToRoot reports whether a path is a root or a directory above one.
func (in *Installation) leadsToRoot(path string) bool {
	return slices.ContainsFunc(in.roots, func(root string) bool { return within(root, path) })
}

// Entry implements [linux.Installation].
func (in *Installation) Entry(path string) (entry linux.InstalledEntry, exists bool) {
	if !in.Covers(path) && !in.leadsToRoot(path) {
		return entry, false
	}
	found, known := in.entries.Load(path)
	if !known {
		found = in.read(path)
		in.entries.Store(path, found)
	}
	entry, exists = found.(linux.InstalledEntry)
	return entry, exists
}

// read returns a [linux.InstalledEntry], or nil.
func (in *Installation) read(path string) any {
	if isCacheOrZone(path) {
		return nil
	}
	if in.Covers(path) { // the directories above the roots, such as /tmp, change all the time
		testinputs.Files(path)
	}
	stat := os.Lstat
	if in.leadsToRoot(path) { // the target of a link might not be seen
		stat = os.Stat
	}
	info, err := stat(path)
	if err != nil {
		return nil
	}
	entry := linux.InstalledEntry{Mode: info.Mode().Type() | 0o755, Modified: info.ModTime()}
	switch info.Mode().Type() {
	case fs.ModeDir:
	case fs.ModeSymlink:
		entry.Link, err = os.Readlink(path)
	case 0:
		entry.Size = info.Size()
		if info.Mode()&0o111 == 0 {
			entry.Mode = 0o644
		}
	default:
		return nil
	}
	if err != nil {
		return nil
	}
	return entry
}

// isCacheOrZone reports whether a file of the installation must not decide a run.
func isCacheOrZone(path string) bool {
	if within(path, "/usr/share/zoneinfo") {
		return true // machines have their own
	}
	// Python compiles a project's modules whenever somebody runs them outside of the simulation.
	return filepath.Base(path) == "__pycache__" && !strings.Contains(path, "/lib/python")
}

// Names implements [linux.Installation].
func (in *Installation) Names(directory string) (names []string) {
	found, known := in.names.Load(directory)
	if known {
		return found.([]string)
	}
	if in.Covers(directory) {
		entries, _ := os.ReadDir(directory) // one that can't be read is empty
		for _, entry := range entries {
			names = append(names, entry.Name())
		}
	}
	for _, root := range in.roots {
		if root != directory && within(root, directory) {
			name, _, _ := strings.Cut(strings.TrimPrefix(root[len(directory):], "/"), "/")
			names = append(names, name)
		}
	}
	in.names.Store(directory, names)
	return names
}
