package playground

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"seedbed.example/internal/teach/source"
)

const packedProgram = "seedbed.wasm.gz"

// Write builds a program for browsers, and writes it into a directory with the files of its page.
func Write(ctx context.Context, p *source.Program, dir string) error {
	files, err := Files()
	if err != nil {
		return err
	}
	if err := checkUnused(dir, files); err != nil {
		return err
	}
	program := filepath.Join(dir, "seedbed.wasm")
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	if err := p.Build(ctx, "js", "wasm", program); err != nil {
		return err
	}
	text, err := os.ReadFile(program)
	if err := errors.Join(err, os.Remove(program)); err != nil {
		return err
	}
	files[packedProgram], err = pack(ctx, text)
	if err != nil {
		return err
	}
	root, err := p.Go().Output(ctx, "env", "GOROOT")
	if err != nil {
		return err
	}
	files["wasm_exec.js"], err = os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return err
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// pack compresses a program. That takes seconds, so it can be interrupted.
func pack(ctx context.Context, program []byte) ([]byte, error) {
	var packed bytes.Buffer
	compress := gzip.NewWriter(&packed) // the best level takes three times as long, and saves less than 1%
	for piece := range slices.Chunk(program, 1<<20) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if _, err := compress.Write(piece); err != nil {
			return nil, err
		}
	}
	if err := compress.Close(); err != nil {
		return nil, err
	}
	return packed.Bytes(), nil
}

// checkUnused returns an error if writing the files would replace one that is not a playground's.
func checkUnused(dir string, files map[string][]byte) error {
	if _, err := os.Stat(filepath.Join(dir, packedProgram)); err == nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err == nil && !bytes.Equal(text, files[name]) {
			return fmt.Errorf("%s would be replaced: want a new directory, or one with a playground",
				filepath.Join(dir, name))
		}
	}
	return nil
}
