//seedbed:allow it runs a real server

package pgserver

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"time"
)

// untouched is the time of modification of each file that is as it was saved.
var untouched = time.Unix(1e9, 0)

// A snapshot is a copy of the data directory of a server that was shut down.
type snapshot struct {
	home  *home
	names []string // parents first
	isDir map[string]bool
}

// save copies the data directory.
func (h *home) save() (*snapshot, error) {
	s := &snapshot{home: h, isDir: make(map[string]bool)}
	if err := os.Mkdir(h.path("saved"), 0o700); err != nil {
		return nil, err
	}
	return s, s.open(func(data, saved *os.Root) error {
		return fs.WalkDir(data.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || name == "." {
				return err
			}
			s.names, s.isDir[name] = append(s.names, name), entry.IsDir()
			if entry.IsDir() {
				return saved.Mkdir(name, 0o700)
			}
			return errors.Join(copyFile(data, saved, name), data.Chtimes(name, untouched, untouched))
		})
	})
}

// restore undoes all changes of the data directory.
func (s *snapshot) restore() error {
	return s.open(func(data, saved *os.Root) error {
		unchanged := make(map[string]bool, len(s.names))
		err := fs.WalkDir(os.DirFS(data.Name()), ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || name == "." {
				return err
			}
			info, err := entry.Info()
			if err != nil {
				return err
			}
			if isDir, known := s.isDir[name]; known && isDir == entry.IsDir() && (isDir || info.ModTime().Equal(untouched)) {
				unchanged[name] = true
				return nil
			}
			if err := data.RemoveAll(name); err != nil || !entry.IsDir() {
				return err
			}
			return fs.SkipDir
		})
		for _, name := range s.names {
			switch {
			case err != nil || unchanged[name]:
			case s.isDir[name]:
				err = errors.Join(data.Mkdir(name, 0o700), data.Lchown(name, s.home.uid, s.home.gid))
			default:
				err = errors.Join(copyFile(saved, data, name), data.Lchown(name, s.home.uid, s.home.gid),
					data.Chtimes(name, untouched, untouched))
			}
		}
		return err
	})
}

// open opens both directories so that no link leads out of them: the server may be another user than the test.
func (s *snapshot) open(use func(data, saved *os.Root) error) error {
	data, err := os.OpenRoot(s.home.path("data"))
	if err != nil {
		return err
	}
	defer data.Close()
	saved, err := os.OpenRoot(s.home.path("saved"))
	if err != nil {
		return err
	}
	defer saved.Close()
	return use(data, saved)
}

func copyFile(from, to *os.Root, name string) error {
	source, err := from.Open(name)
	if err != nil {
		return err
	}
	defer source.Close()
	target, err := to.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Close())
}
