package container

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// mounts maps directories of the container to those of the host that appear there. Both have forward slashes.
type mounts map[string]string

// placeOf returns where an absolute directory of the host, with forward slashes, appears in the container. That is the
// same path, unless Linux can't have it or it would hide a directory of the image.
func placeOf(dir string) string {
	const ofImage = "/bin /dev /etc /lib /proc /run /sbin /sys /tmp /usr /usr/bin /usr/lib /usr/local /var /var/tmp"
	switch {
	case len(dir) > 1 && dir[1] == ':':
		return path.Join("/host", strings.ToLower(dir[:1]), dir[2:])
	case strings.HasPrefix(dir, "//"), slices.Contains(strings.Fields(ofImage), dir):
		return path.Join("/host", dir)
	}
	return dir
}

// add shares an absolute directory, and returns its place.
func (m mounts) add(dir string) string {
	// If the directory is a link in another shared one, the container follows the link.
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		target = filepath.ToSlash(target)
		m[placeOf(target)] = target
	}
	dir = filepath.ToSlash(filepath.Clean(dir))
	m[placeOf(dir)] = dir
	return placeOf(dir)
}

// addPath shares the nearest directory around an absolute path, which need not exist, and returns the path's place.
func (m mounts) addPath(file string) string {
	file = filepath.Clean(file)
	switch file {
	case "/dev/null", "/dev/stdout", "/dev/stderr":
		return file
	}
	if isDir(file) || file == filepath.Dir(file) {
		return m.add(file)
	}
	return path.Join(m.addPath(filepath.Dir(file)), filepath.Base(file))
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// outermost returns the places that are in no other.
func (m mounts) outermost() (places []string) {
	for _, place := range slices.Sorted(maps.Keys(m)) {
		contains := func(outer string) bool { return strings.HasPrefix(place, outer+"/") }
		if !slices.ContainsFunc(places, contains) {
			places = append(places, place)
		}
	}
	return places
}

// flags returns the flags of the engine.
func (m mounts) flags() (flags []string, err error) {
	for _, place := range m.outermost() {
		if place == "/" || strings.Contains(place, ":") {
			return nil, fmt.Errorf("the directory %q can't be shared with a container: "+
				"the module and the files that you name must be in directories below / that exist and have no colon", m[place])
		}
		flags = append(flags, "--volume", filepath.FromSlash(m[place])+":"+place)
	}
	return flags, nil
}

// A translator replaces the paths of the container in its output with those of the host. It writes forward slashes,
// which Windows accepts, and which keep JSON valid.
type translator struct {
	out     io.Writer
	paths   *strings.Replacer
	pending []byte // the beginning of a line
}

func (m mounts) translator(out io.Writer) *translator {
	var pairs []string
	for _, place := range m.outermost() {
		if place != m[place] {
			pairs = append(pairs, place, strings.TrimSuffix(m[place], "/"))
		}
	}
	return &translator{out: out, paths: strings.NewReplacer(pairs...)}
}

func (t *translator) Write(data []byte) (int, error) {
	end := bytes.LastIndexByte(data, '\n') + 1
	if end > 0 {
		t.pending = append(t.pending, data[:end]...)
		if err := t.flush(); err != nil {
			return 0, err
		}
	}
	t.pending = append(t.pending, data[end:]...)
	return len(data), nil
}

func (t *translator) flush() error {
	_, err := io.WriteString(t.out, t.paths.Replace(string(t.pending)))
	t.pending = t.pending[:0]
	return err
}
