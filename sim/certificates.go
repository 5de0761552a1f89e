//go:build linux && (amd64 || arm64)

package sim

import "fmt"

// installCertificates lets a machine that starts trust the outside APIs of its world.
func (p *linuxProgram) installCertificates() {
	for _, files := range p.world.certificates {
		if p.lives.installed == nil {
			p.lives.installed = make(map[string]string)
		}
		if err := p.kernel.InstallPinned(files, p.lives.installed); err != nil {
			p.world.cannotRun(fmt.Errorf("the certificates of %s: %w", p.name, err))
		}
	}
}
