//go:build linux && (amd64 || arm64)

package host

import (
	"fmt"

	"seedbed.example/internal/realcode/seeded"
)

// installCertificates lets a machine that starts trust the outside APIs of its world.
func (p *linuxProgram) installCertificates() {
	for _, files := range p.host.certificates {
		if p.lives.installed == nil {
			p.lives.installed = make(map[string]*seeded.File)
		}
		if err := p.kernel.InstallPinned(files, p.lives.installed); err != nil {
			p.host.cannotRun(fmt.Errorf("the certificates of %s: %w", p.Name, err))
		}
	}
}
