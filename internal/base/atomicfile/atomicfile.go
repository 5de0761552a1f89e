// Package atomicfile writes a file completely or not at all.
package atomicfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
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
	var replaced fs.FileInfo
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
		replaced = info
	}
	temp, err := createBeside(target, replaced)
	if err != nil {
		return named(path, err)
	}
	err = errors.Join(write(temp), temp.Sync(), temp.Close())
	if err == nil {
		err = os.Rename(temp.Name(), target)
	}
	if err != nil {
		os.Remove(temp.Name())
		return named(path, err)
	}
	return nil
}

// createBeside creates a temporary file with the permissions of the one that it will replace. If that is nil, it has those
// that the umask leaves, which os.CreateTemp would not tell.
func createBeside(target string, replaced fs.FileInfo) (*os.File, error) {
	const flags = os.O_WRONLY | os.O_CREATE | os.O_EXCL
	name := filepath.Join(filepath.Dir(target), fmt.Sprintf(".seedbed-%x", rand.Uint64()))
	if replaced == nil {
		return os.OpenFile(name, flags, 0o666)
	}
	temp, err := os.OpenFile(name, flags, 0o600)
	if err != nil {
		return nil, err
	}
	if err := temp.Chmod(replaced.Mode().Perm()); err != nil {
		return nil, errors.Join(err, temp.Close(), os.Remove(name))
	}
	return temp, nil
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
