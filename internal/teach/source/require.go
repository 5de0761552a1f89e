package source

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/module"
)

// managed is the first line of a go.mod that [ForLessons] keeps up to date.
const managed = "// Seedbed keeps this module at the version of its command. Remove this line to manage it yourself.\n"

// ForLessons returns the place in which code that imports Seedbed is built, for a directory that it may create. Unless
// the module around the directory has Seedbed, the directory becomes a module that requires the Seedbed of this
// program. It calls making before that, which may download modules.
func ForLessons(ctx context.Context, dir string, making func(Source)) (Place, error) {
	if err := gocmd.Need("a lesson"); err != nil {
		return Place{}, err
	}
	// Two commands at once would both make the module, and the one that fails would remove the other's. The directory
	// may not exist yet, so the lock is on its parent. Where that can't be locked, one command at a time still works.
	lock := flock.New(filepath.Dir(dir), flock.SetFlag(os.O_RDONLY))
	_, _ = lock.TryLockContext(ctx, 50*time.Millisecond)
	defer lock.Close()
	if err := ctx.Err(); err != nil {
		return Place{}, err
	}

	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	p := Place{Dir: dir, Alone: true}
	s, lost := Seedbed()
	switch {
	case err == nil && !strings.HasPrefix(string(text), strings.TrimSpace(managed)):
		return Place{Dir: dir}, nil
	case err == nil && lost != nil: // the module may know a source
		if _, err := p.Go().Output(ctx, "list", module.Path+"/simtest"); err != nil {
			return p, errors.Join(lost, err)
		}
		return p, nil
	case err == nil:
		return p, s.require(ctx, p, module.Path+"/simtest")
	case !errors.Is(err, os.ErrNotExist):
		return p, err
	}
	if _, err := (Place{Dir: filepath.Dir(dir)}).Go().Output(ctx, "list", "-m", module.Path); err == nil {
		return Place{Dir: dir}, nil
	}
	if lost != nil {
		return p, lost
	}
	making(s)
	if err := s.newModule(ctx, p, "lessons", module.Path+"/simtest"); err != nil {
		for _, name := range []string{"go.mod", "go.sum", "."} { // the directory stays if it has anything else
			_ = os.Remove(filepath.Join(dir, name))
		}
		return p, err
	}
	return p, nil
}

// newModule makes a module in which a package of the source can be built.
func (s Source) newModule(ctx context.Context, p Place, name, pkg string) error {
	if err := os.MkdirAll(p.Dir, 0o777); err != nil {
		return err
	}
	if _, err := p.Go().Output(ctx, "mod", "init", name); err != nil {
		return err
	}
	file := filepath.Join(p.Dir, "go.mod")
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if err := os.WriteFile(file, append([]byte(managed+"\n"), text...), 0o666); err != nil {
		return err
	}
	if s.Dir != "" { // with these checksums the go command need not ask for them
		sums, _ := os.ReadFile(filepath.Join(s.Dir, "go.sum"))
		if err := os.WriteFile(filepath.Join(p.Dir, "go.sum"), sums, 0o666); err != nil {
			return err
		}
	}
	return s.require(ctx, p, pkg)
}

// require makes a module require the source, and what a package of it needs.
func (s Source) require(ctx context.Context, p Place, pkg string) error {
	edits := []string{"-require=" + s.Path + "@" + s.Version, "-dropreplace=" + s.Path}
	if s.Dir != "" || s.Origin != s.Path {
		edits = []string{"-require=" + s.Path + "@v0.0.0", "-replace=" + s.Path + "=" + s.String()}
	}
	for _, path := range module.Former() {
		edits = append(edits, "-droprequire="+path, "-dropreplace="+path)
	}
	if _, err := p.Go().Output(ctx, append([]string{"mod", "edit"}, edits...)...); err != nil {
		return err
	}
	// Unlike go get and go mod tidy, this needs no network if the modules that the package imports are downloaded.
	// It adds their checksums, but no requirements for a package that the module does not import yet.
	const flag = "{{with .Module}}-require={{.Path}}@{{.Version}}{{end}}"
	needed, err := p.Go().Output(ctx, "list", "-mod=mod", "-deps", "-f", flag, pkg)
	if err != nil {
		return fmt.Errorf("can't get the source of this program, %v: %w", s, err)
	}
	_, err = p.Go().Output(ctx, append([]string{"mod", "edit"}, strings.Fields(needed)...)...)
	return err
}
