//seedbed:allow what runs share here is what each of them would get by itself

package host

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
	"sync"
	"testing/fstest"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/realcode/seeded"
)

// longestTool is the virtual time in which the command of [Host.FilesOf] must end.
const longestTool = 10 * time.Minute

// toolFiles has an fs.FS for the identity of each command that has made its files in this process.
var toolFiles sync.Map

// FilesOf runs a command in a world of its own, once in this process, and returns the files that it has left.
func (w *Host) FilesOf(c Command) fs.FS {
	w.addMachine()
	w.check(c.program(), &c)
	w.build(&c) // so that a saved failure names the binary, whichever run has made the files
	var identity strings.Builder
	fmt.Fprintf(&identity, "%q ", []string{c.Package, c.Dir, c.Tags, c.LDFlags, c.CGOEnabled, c.Executable})
	c.writeInputs(&identity)

	files, known := toolFiles.Load(identity.String())
	if known {
		return files.(fs.FS)
	}
	made := make(fstest.MapFS)
	w.Prepare(func() error {
		if err := w.Aside(PreparationChoices{}, func(other *Host) error { return other.runTool(c, made) }); err != nil {
			return fmt.Errorf("World.FilesOf: %s %s: %w", c.program(), strings.Join(c.Args, " "), err)
		}
		return nil
	})
	toolFiles.Store(identity.String(), made)
	return made
}

// runTool runs a command to its end as the only server of a world, and adds its files to made.
func (w *Host) runTool(c Command, made fstest.MapFS) error {
	c.Stdout, c.Probe = nil, nil // which are for the runs
	id := w.Program("tool", c)
	w.BeginInThePast()
	lives := life.Of(w.World, id)
	w.RunWhile(func() bool { return len(lives.Endings()) == 0 }, longestTool)
	endings := lives.Endings()
	switch {
	case w.Context().Err() != nil:
		return w.Context().Err()
	case len(w.Violations()) > 0:
		return fmt.Errorf("it has failed: %s", w.Violations()[0].Message)
	case len(endings) == 0:
		return fmt.Errorf("it has not ended after %v: want a command that writes files, and exits. %s",
			longestTool, w.LastOutput(int(id)))
	case endings[0].Err != nil:
		return fmt.Errorf("it has failed: %v\n%s", endings[0].Err, w.LastOutput(int(id)))
	}
	w.collectFiles(id, ".", w.actor(id).SimulatedDisk().Root(), made)
	if len(made) == 0 {
		return fmt.Errorf("it has written no file. %s", w.LastOutput(int(id)))
	}
	return nil
}

// collectFiles adds what a directory has, but not what every machine has.
func (w *Host) collectFiles(id engine.NodeID, name string, directory *simdisk.Inode, made fstest.MapFS) {
	for _, base := range directory.Names() {
		node, name := directory.Entry(base), path.Join(name, base)
		if node.Mode.IsDir() {
			w.collectFiles(id, name, node, made)
		}
		ofSystem := node.IsAsInstalled() && w.actor(id).lives.installed[name] == nil
		if ofSystem || node.Mode.Type()&^(fs.ModeDir|fs.ModeSymlink) != 0 {
			continue
		}
		data := []byte(node.Target)
		if node.Mode.IsRegular() {
			data = make([]byte, node.Size())
			node.EachPart(func(offset int, part []byte) { copy(data[min(offset, len(data)):], part) })
		}
		made[name] = &fstest.MapFile{Data: data, Mode: node.Mode, Sys: seeded.Simulated{}}
	}
}
