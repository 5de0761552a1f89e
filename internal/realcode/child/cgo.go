//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/realcode/gobuild"
	"seedbed.example/internal/realcode/overlay"
)

// This file decides whether a program is built with cgo. One without C code is not, since only then can its processes be
// reused. One with C code is built as go build would do it.

// link builds the file of a binary, and opens it.
func (b *builder) link(binary *Binary, key buildKey, t gobuild.Target) (err error) {
	hasC := len(b.sources.withC) > 0
	withCgo, withoutCgo := b.With("CGO_ENABLED=1"), b.With("CGO_ENABLED=0")
	switch {
	case key.CGOEnabled == "1" || slices.Contains(t.Flags, "-race"):
		binary.Cgo = hasC
		binary.file, err = b.compile(withCgo, t)
		return err
	case key.CGOEnabled == "0":
		binary.file, err = b.compile(withoutCgo, t)
		return err
	}

	against := ""
	if hasC {
		against = b.againstC(key)
	}
	var failureWithC error
	if hasC && against == "" {
		binary.file, failureWithC = b.compile(withCgo, t)
		if failureWithC == nil || overlay.Killed(failureWithC) || b.ctx.Err() != nil {
			binary.Cgo = true
			return failureWithC
		}
		against = "it can't be built with it: " + failureWithC.Error()
	}

	// Many packages do without C if they must.
	binary.file, err = b.compile(withoutCgo, t)
	if err == nil && hasC {
		binary.LeftOut = fmt.Sprintf("is built without the C code of %s, because %s", strings.Join(b.sources.withC, ", "), against)
		fmt.Fprintf(console.Real(os.Stderr), "seedbed: %s %s\n", key.Package, binary.LeftOut)
	}
	if err == nil || overlay.Killed(err) {
		return err
	}
	if failureWithC != nil {
		return failureWithC
	}

	// Others only link it, as old versions of the Antithesis SDK do.
	if file, err := b.compile(withCgo, t); err == nil {
		binary.file, binary.Cgo = file, hasC
		return nil
	}
	if strings.Contains(err.Error(), "antithesis-sdk-go") {
		err = fmt.Errorf("%w\nThe Antithesis SDK before v0.5.0 needs a C compiler: install one, or upgrade it", err)
	}
	return err
}

// againstC returns why the C code of a program should be left out, or "".
func (b *builder) againstC(key buildKey) string {
	if key.withoutC != "" {
		return key.withoutC
	}
	if runtime.GOARCH != "amd64" {
		return "C code runs only on linux/amd64"
	}
	enabled, _ := b.Go().Output(b.ctx, "env", "CGO_ENABLED") // if this fails, so does the build
	if enabled == "0" {
		return "CGO_ENABLED is 0, or no C compiler is installed"
	}
	return ""
}
