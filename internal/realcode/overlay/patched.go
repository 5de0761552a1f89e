package overlay

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
)

// This file makes sure that the overlay has had its effect. The go command says nothing if it replaces no file, and
// tests would then pass without their seeds and saved schedules.

const unpatchedAdvice = "Remove any GOROOT or wrapper that makes the go command use another toolchain"

// CheckBinary returns an error unless a binary was built with the overlay.
func CheckBinary(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()

	// Even a stripped binary lists its source files, each followed by a zero byte. That byte is added here, or the
	// constant would be found in each binary that imports this package.
	marker := append([]byte("/seedbed_choices.go"), 0)
	window := make([]byte, 1<<18)
	for offset := int64(0); ; offset += int64(len(window) - len(marker)) {
		n, err := file.ReadAt(window, offset)
		switch {
		case bytes.Contains(window[:n], marker):
			return nil
		case err == io.EOF:
			return fmt.Errorf("%s was built without Seedbed's patched Go runtime. %s", path, unpatchedAdvice)
		case err != nil:
			return err
		}
	}
}

// CheckApplies returns an error unless [Toolchain.Command] compiles the patched runtime. It is for go test, which runs its
// binaries before anybody else can look at them.
func (t *Toolchain) CheckApplies(ctx context.Context) error {
	// What is wrong with the user's module or flags is for go test to say.
	listed, err := t.Go().With("GO111MODULE=off", "GOFLAGS=-e").List(ctx, "-overlay="+t.Overlay, "-find", "runtime")
	if err != nil {
		return err
	}
	if len(listed) == 0 || !slices.Contains(listed[0].GoFiles, "seedbed.go") {
		return fmt.Errorf("the tests would be built without Seedbed's patched Go runtime for %s. %s", t.Root, unpatchedAdvice)
	}
	return nil
}
