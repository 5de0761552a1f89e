// Package atomicfile writes a file completely or not at all.
package atomicfile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Write creates or replaces the file at path with what write writes. After an error or a
// crash of the machine, the file is as it was. A device or a pipe cannot be replaced, and is
// written to. Errors name the path.
func Write(path string, write func(io.Writer) error) error {
	if info, err := os.Stat(path); err == nil && !info.IsDir() && !info.Mode().IsRegular() {
		return writeDevice(path, write)
	}
	mode := fs.FileMode(0o644)
	target, err := filepath.EvalSymlinks(path)
	if _, missing := os.Lstat(path); missing != nil {
		target = path
	} else if err != nil { // a link to a missing file is not replaced
		return named(path, err)
	}
	if info, err := os.Stat(target); err == nil {
		if info.IsDir() {
			return named(path, errors.New("is a directory"))
		}
		if err := checkWritable(target); err != nil {
			return named(path, err)
		}
		mode = info.Mode().Perm()
	}
	temp, err := os.CreateTemp(filepath.Dir(target), ".seedbed-*")
	if err != nil {
		return named(path, err)
	}
	err = errors.Join(write(temp), temp.Chmod(mode), temp.Sync(), temp.Close())
	if err == nil {
		err = os.Rename(temp.Name(), target)
	}
	if err != nil {
		os.Remove(temp.Name())
		return named(path, err)
	}
	return nil
}

// checkWritable returns an error if a file is write-protected. Renaming would replace it.
func checkWritable(path string) error {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return file.Close()
}

func writeDevice(path string, write func(io.Writer) error) error {
	out, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(write(out), out.Close())
}

// named returns an error about the file at path in place of one about a temporary file.
func named(path string, err error) error {
	var inner *fs.PathError
	var rename *os.LinkError
	switch {
	case errors.As(err, &inner):
		err = inner.Err
	case errors.As(err, &rename):
		err = rename.Err
	}
	return &fs.PathError{Op: "write", Path: path, Err: err}
}
