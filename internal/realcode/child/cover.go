//go:build linux && (amd64 || arm64)

package child

import (
	"encoding/binary"
	"errors"
	goflag "flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/console"
)

// coverDirectory returns where go test collects the coverage of this test, "" if it does not.
func coverDirectory() string {
	if f := goflag.Lookup("test.gocoverdir"); f != nil {
		return f.Value.String()
	}
	return ""
}

// saveCoverage writes the counters of all lives of a process to a file. The changed package internal/coverage/cfile adds
// such files to the coverage of the test.
func (p *process) saveCoverage() {
	if p.binary.coverDirectory == "" {
		return
	}
	defer func() {
		if thrown := recover(); thrown != nil && thrown != (gone{}) {
			panic(thrown)
		}
	}()
	p.ask() // for the replies to earlier records
	p.record(downCoverage)
	var data []byte
	for m := append(message(nil), p.ask()...); len(m) > 0; {
		m.word()
		address, size := m.word(), m.word()
		data = append(binary.LittleEndian.AppendUint64(data, uint64(size)), p.readAll(0, address, int(size))...)
	}
	if err := writeCoverage(p.binary.coverDirectory, data); err != nil {
		fmt.Fprintf(console.Real(os.Stderr), "seedbed: the coverage of %s is incomplete: %v\n", p.name, err)
	}
}

func writeCoverage(directory string, data []byte) error {
	f, err := os.CreateTemp(directory, "tmp.seedbed-program.*")
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), filepath.Join(directory, strings.TrimPrefix(filepath.Base(f.Name()), "tmp.")))
}
