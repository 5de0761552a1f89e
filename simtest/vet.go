package simtest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/guest/console"
	"seedbed.example/internal/toolchain/gocmd"
)

// The analyzer of seedbed vet needs the type checker, which would add a fifth to the first build of each test. So it is built
// only when it is needed, from the source of Seedbed and with the versions that this names.

// vetTime limits the build and the analysis. With empty caches they take about a minute.
const vetTime = 3 * time.Minute

var vetFinding = regexp.MustCompile(`(?m)^\S.*\.go:\d+:\d+: .*$`)

// vetPackage returns the findings of seedbed vet in the package of the test.
func vetPackage(ctx context.Context) ([]string, error) {
	ctx, stop := context.WithTimeout(ctx, vetTime)
	defer stop()
	hide := showVetProgress()
	defer hide()
	dir, err := os.MkdirTemp("", "seedbed-vet")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	tool := filepath.Join(dir, "vet.exe") // Windows needs the ending, and other systems don't mind it
	if err := buildVet(ctx, tool); err != nil {
		return nil, err
	}

	vet := gocmd.Go{}.Command(ctx, "vet", "-vettool="+tool, "-tags="+module.Setting(module.Info(), "-tags"), ".")
	vet.WaitDelay = time.Second // for the compilers that it has started
	output, err := vet.CombinedOutput()
	findings := vetFinding.FindAllString(string(output), -1)
	if err != nil && len(findings) == 0 { // go vet also fails if it has findings
		return nil, fmt.Errorf("go vet: %w: %s", err, output)
	}
	return findings, nil
}

// showVetProgress prints where the builds of programs do, since the log of the test would keep the lines in its report.
func showVetProgress() (stop func()) {
	began := time.Now()
	log := progress.Log(func(line string) { fmt.Fprintln(console.Real(os.Stderr), line) })
	return progress.New(log, progress.LogInterval).Follow(func() progress.Status {
		return progress.Textf("seedbed: building and running seedbed vet: %v", time.Since(began).Truncate(time.Second))
	})
}

func buildVet(ctx context.Context, tool string) error {
	source, err := gocmd.Go{}.Output(ctx, "list", "-m", "-f", "{{.Dir}}", module.Path)
	if err != nil || source == "" { // as if it is vendored, or the test runs without its source
		return fmt.Errorf("the go command does not find the source of %s", module.Path)
	}
	inSource := gocmd.Go{Dir: source}.With("GOWORK=off")
	_, err = inSource.Output(ctx, "build", "-mod=readonly", "-buildvcs=false", "-o", tool, "./internal/search/vet/command")
	return err
}
