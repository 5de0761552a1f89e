//go:build linux || darwin

package testrun

import (
	"context"
	"debug/buildinfo"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/search/schedules"
)

// readBuild finds out which package the binary tests, and where its sources are.
func (p *packageTest) readBuild(ctx context.Context) error {
	info, err := buildinfo.ReadFile(p.binary.Path)
	if err != nil {
		return err
	}
	p.Package = strings.TrimSuffix(info.Path, ".test")
	if module.Setting(info, "-trimpath") == "true" {
		p.binary.Trimmed = schedules.ListTrimmedFiles(ctx, module.Setting(info, "-tags"))
	}
	return nil
}
