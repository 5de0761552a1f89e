package explain

import (
	"path"
	"regexp"

	"seedbed.example/sim"
)

// absolutePath matches the path of a file in a directory, with the space before it.
var absolutePath = regexp.MustCompile(` /[^\s,;:]+/[^\s,;:/]+`)

// longPath is the length beyond which a path is not repeated.
const longPath = 16

// shortenPaths leaves out the directory of a long path that an earlier line about disks has named, unless another file
// of these lines has the same name. What programs have printed stays as it is.
func (x *explainer) shortenPaths() {
	var lines []*line
	files := make(map[string]string) // by their names; "" if several have one
	for i := range x.lines {
		l := &x.lines[i]
		if l.event == 0 || l.event > uint64(len(x.events)) {
			continue
		}
		if e := x.event(l.event); e.Kind != sim.CrashEvent && e.Kind != sim.DiskEvent && e.Name != "kill" {
			continue
		}
		lines = append(lines, l)
		for _, file := range absolutePath.FindAllString(l.Text, -1) {
			if other, ok := files[path.Base(file)]; ok && other != file {
				files[path.Base(file)] = ""
			} else {
				files[path.Base(file)] = file
			}
		}
	}
	named := make(map[string]bool)
	for _, l := range lines {
		l.Text = absolutePath.ReplaceAllStringFunc(l.Text, func(file string) string {
			if named[file] && len(file) > longPath && files[path.Base(file)] == file {
				return " " + path.Base(file)
			}
			named[file] = true
			return file
		})
	}
}
