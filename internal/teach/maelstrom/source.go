package maelstrom

import (
	"cmp"
	"context"
	"debug/buildinfo"
	"debug/elf"
	"debug/gosym"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
)

// A Source is the code of a node.
type Source struct {
	Directory  string // in which the go command runs, or that has the executable
	Package    string // as the go command takes it there
	Executable string // the name of a program in another language, in place of a package
}

// String returns the source as a user would name it.
func (s Source) String() string {
	if s.Executable != "" {
		return filepath.Join(s.Directory, s.Executable)
	}
	if s.Package == "." || strings.HasSuffix(s.Package, ".go") {
		return filepath.Join(s.Directory, s.Package)
	}
	return s.Package
}

// IsScript reports whether the program needs an interpreter.
func (s Source) IsScript() bool {
	if s.Executable == "" {
		return false
	}
	binary, err := elf.Open(s.String())
	if err != nil {
		return true
	}
	binary.Close()
	return false
}

const wantSource = "want the directory or import path of a Go main package, a Go binary whose source is on this " +
	"machine, or an executable or script in another language"

// FindSource returns the source that the flag --bin names, and whether that was a binary.
func FindSource(ctx context.Context, bin string) (s Source, binary bool, err error) {
	if s, ok := findNative(bin); ok {
		return s, false, nil
	}
	if _, err := exec.LookPath("go"); err != nil {
		return s, false, fmt.Errorf("--bin %s: the go command is needed to build the nodes: %w", bin, err)
	}
	info, missing := os.Stat(bin)
	switch {
	case missing == nil && info.IsDir():
		if mains := mainFiles(bin); len(mains) > 1 {
			return s, false, fmt.Errorf("--bin %s has %d files with a main function: want one of them, such as %s",
				bin, len(mains), filepath.Join(bin, mains[0]))
		}
		return inDirectory(bin, "."), false, nil
	case missing == nil && strings.HasSuffix(bin, ".go"):
		return inDirectory(filepath.Split(bin)), false, nil
	case missing == nil && info.Mode().IsRegular():
		s, err = ofBinary(ctx, bin)
		return s, true, err
	case strings.HasPrefix(bin, "-") || strings.HasPrefix(bin, ".") || filepath.IsAbs(bin):
	case strings.Contains(bin, "@"):
		return Source{Directory: ".", Package: bin}, false, nil
	default:
		if directory := gocmd.DirInModule(ctx, bin); directory != "" {
			return inDirectory(directory, "."), false, nil
		}
		if path, err := exec.LookPath(bin); err == nil {
			if s, ok := findNative(path); ok {
				return s, false, nil
			}
			s, err = ofBinary(ctx, path)
			return s, true, err
		}
	}
	return s, false, fmt.Errorf("--bin %s: there is no such file, directory or package: %s", bin, wantSource)
}

// findNative returns the source of a file that is neither Go code nor a Go binary.
func findNative(path string) (s Source, ok bool) {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || strings.HasSuffix(path, ".go") {
		return s, false
	}
	if _, err := buildinfo.ReadFile(path); err == nil {
		return s, false
	}
	s = inDirectory(filepath.Dir(path), "")
	s.Executable = filepath.Base(path)
	return s, true
}

// inDirectory returns a source whose directory is relative if it is below this one, so that repro files work in
// another checkout.
func inDirectory(directory, pkg string) Source {
	if here, err := os.Getwd(); err == nil {
		if relative, err := filepath.Rel(here, directory); err == nil && filepath.IsLocal(relative) {
			directory = relative
		}
	}
	return Source{Directory: filepath.Clean(directory), Package: pkg}
}

// Relocate returns the directory of the program of a repro file, whose package had an import path.
func Relocate(ctx context.Context, s Source, importPath, file string) (string, error) {
	if strings.Contains(s.Package, "@") {
		return s.Directory, nil
	}
	candidates := placesOf(s.Directory, file)
	if s.Executable != "" {
		for _, directory := range candidates {
			if _, err := os.Stat(filepath.Join(directory, s.Executable)); err == nil {
				return directory, nil
			}
		}
		return "", fmt.Errorf("its program is not at %v: %s", s, howToRelocate)
	}
	for _, directory := range candidates {
		listed, err := gocmd.Go{Dir: directory}.Output(ctx, "list", "-find", "--", s.Package)
		if err == nil && (importPath == "" || listed == importPath) {
			return directory, nil
		}
	}
	return "", cmp.Or(ctx.Err(), fmt.Errorf("its program, the package %s, is not at %v: %s", importPath, s, howToRelocate))
}

// placesOf returns where to look for the directory that a repro file names. A relative one is looked for from here, and
// then from the directories above the file. But a copy below this directory that has the file in it comes first: the
// failure of a student's program must not be replayed with the teacher's.
func placesOf(directory, file string) []string {
	places := []string{directory}
	absolute, err := filepath.Abs(file)
	if err != nil || filepath.IsAbs(directory) {
		return places
	}
	for above := absolute; above != filepath.Dir(above); above = filepath.Dir(above) {
		place := filepath.Join(filepath.Dir(above), directory)
		nearby := inDirectory(place, "").Directory
		hasFile := directory != "." && strings.HasPrefix(absolute, place+string(filepath.Separator))
		if hasFile && filepath.IsLocal(nearby) {
			places = slices.Insert(places, 0, nearby)
		} else {
			places = append(places, place)
		}
	}
	return places
}

const howToRelocate = `run the command in the directory in which the test ran, or correct the parameter "directory" in the file`

// ofBinary finds the source from which a binary was built.
func ofBinary(ctx context.Context, path string) (Source, error) {
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return Source{}, fmt.Errorf("--bin %s: %w", path, err)
	}
	if info.Main.Sum != "" {
		return Source{Directory: ".", Package: info.Path + "@" + info.Main.Version}, nil
	}
	main := mainFile(path)
	if _, err := os.Stat(main); err == nil && filepath.IsAbs(main) {
		if info.Path == "command-line-arguments" && isOneOfSeveral(main) {
			return inDirectory(filepath.Split(main)), nil
		}
		return inDirectory(filepath.Dir(main), "."), nil
	}
	if directory := gocmd.DirInModule(ctx, info.Path); directory != "" {
		return inDirectory(directory, "."), nil
	}
	return Source{}, fmt.Errorf("--bin %s was built from the package %s, whose source is neither where it was then nor "+
		"in the module here: pass the directory of that package", path, info.Path)
}

// mainFile returns the file that had the main function of a binary, "" if that is not known.
func mainFile(path string) string {
	f, err := elf.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	lines, text := f.Section(".gopclntab"), f.Section(".text")
	if lines == nil || text == nil {
		return ""
	}
	data, err := lines.Data()
	if err != nil {
		return ""
	}
	table, err := gosym.NewTable(nil, gosym.NewLineTable(data, text.Addr))
	if err != nil || table.LookupFunc("main.main") == nil {
		return ""
	}
	file, _, _ := table.PCToLine(table.LookupFunc("main.main").Entry)
	return file
}

// isOneOfSeveral reports whether a file must be built alone: it is in no module, or others beside it have a main
// function too.
func isOneOfSeveral(file string) bool {
	root, _ := gocmd.FindModule(filepath.Dir(file))
	return root == "" || len(mainFiles(filepath.Dir(file))) > 1
}

// mainFiles returns the files of a directory that are built together and have a main function.
func mainFiles(directory string) (names []string) {
	p, _ := build.ImportDir(directory, 0) // the go command reports what else is wrong
	for _, name := range p.GoFiles {
		if text, _ := os.ReadFile(filepath.Join(directory, name)); strings.Contains(string(text), "\nfunc main()") {
			names = append(names, name)
		}
	}
	return names
}
