package source

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/module"
)

// A Program builds this program again. In place of Seedbed's command with a fleet it builds the one without,
// because the fleet's server does not run in a browser.
type Program struct {
	Place
	pkg       string
	temporary bool
}

// Open finds the source of this program. It must be called by the main goroutine.
func Open(ctx context.Context, purpose string) (*Program, error) {
	if err := gocmd.Need(purpose); err != nil {
		return nil, err
	}
	info := module.Info()
	p := &Program{Place: Place{Dir: "."}, pkg: info.Path}
	s, lost := program(info)
	if info.Path == module.Path+"/fleet/seedbed" {
		p.pkg = module.Path + "/cmd/seedbed"
		s, lost = Seedbed()
	}
	// The module here comes first if it has the same source, since it may have replaced or vendored what that needs.
	const where = "{{with .Module}}{{.Dir}}\n{{.Path}}@{{.Version}}{{if .Replace}} replaced{{end}}{{end}}"
	here, err := p.Go().Output(ctx, "list", "-find", "-f", where, p.pkg)
	dir, version, _ := strings.Cut(here, "\n")
	switch {
	case err == nil && (lost != nil || dir == s.String() || version == s.String()):
		return p, nil
	case lost != nil:
		return nil, lost
	case s.Dir != "":
		p.Dir = s.Dir
		return p, nil
	}
	if p.Dir, err = os.MkdirTemp("", "seedbed"); err != nil {
		return nil, err
	}
	p.Alone, p.temporary = true, true
	if err := s.newModule(ctx, p.Place, "program", p.pkg); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// Close removes the temporary files.
func (p *Program) Close() {
	if p.temporary {
		os.RemoveAll(p.Dir)
	}
}

// Build writes the program for a system into a file.
func (p *Program) Build(ctx context.Context, system, architecture, file string) error {
	file, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	args := []string{"build", "-trimpath", "-ldflags=-s -w", "-o", file}
	if p.temporary {
		args = append(args, "-mod=mod") // packages for another system may import other modules
	}
	compiler := p.compiler(ctx).With("GOOS="+system, "GOARCH="+architecture, "CGO_ENABLED=0")
	_, err = compiler.Output(ctx, append(args, p.pkg)...)
	return err
}
