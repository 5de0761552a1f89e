package host

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
)

// WriteInputs writes a text that changes with the commands of the world, their files, and the schemas of its databases.
func (w *Host) WriteInputs(out io.Writer) {
	for _, c := range w.commands {
		c.writeInputs(out)
	}
	for _, a := range w.actors() {
		database := w.Database(int(a.ID()))
		if database != nil {
			fmt.Fprintln(out, database.Identity())
		}
	}
}

func (c *Command) writeInputs(out io.Writer) {
	fmt.Fprintf(out, "%q %q %q\n", c.Args, c.Env, c.Stdin)
	if c.Files != nil {
		writeFileHashes(out, c.Files)
	}
}

func writeFileHashes(out io.Writer, files fs.FS) {
	// A run reports the files that can't be read.
	_ = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		var data []byte
		if entry.Type().IsRegular() {
			data, _ = fs.ReadFile(files, name)
		}
		target, _ := fs.ReadLink(files, name)
		fmt.Fprintf(out, "%q %q %x\n", name, target, sha256.Sum256(data))
		return nil
	})
}
