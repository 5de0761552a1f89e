package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/sim"
)

// FixVersion is the latest version of the format of a [Fix].
const FixVersion = 1

// FixSuffix follows the name of a repro file in that of its fix.
const FixSuffix = ".fixed"

// A Fix says that a long search has not found the failure of a repro file any more, so that it need not be repeated.
type Fix struct {
	Version    int        `json:"seedbed-fix"`
	Of         sim.Hash   `json:"of"`              // see [Repro.Checksum]
	Runs       []sim.Hash `json:"runs"`            // the trace hashes that the runs of that file had with the fix
	Stale      bool       `json:"stale,omitempty"` // some faults or choices of that file no longer applied
	Conclusion string     `json:"conclusion"`      // of the search
}

// Checksum identifies the content of a repro, so that the fix of a file does not count after that was edited.
func (r *Repro) Checksum() sim.Hash {
	sum := fnv.New64a()
	_ = r.WriteJSON(sum) // one that was read can be written
	return sim.Hash(sum.Sum64())
}

// ErrNewerFix is for a file that a later release has written. It must stay as it is.
var ErrNewerFix = errors.New("use a newer Seedbed")

// OpenFix reads a fix. It returns nil if there is no such file.
func OpenFix(path string) (*Fix, error) {
	file, err := textfile.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	const most = 1 << 20
	data, err := textfile.ReadAll(file, "the file", most)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	fix := new(Fix)
	err = json.Unmarshal(data, fix) // which reads the version even if other fields have other types
	switch {
	case fix.Version > FixVersion:
		return nil, fmt.Errorf("%s has version %d, and this program reads versions up to %d: %w", path, fix.Version, FixVersion, ErrNewerFix)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", path, jsonfile.At(data, int64(len(data)), err))
	case fix.Version < 1 || fix.Conclusion == "":
		return nil, fmt.Errorf(`%s: want the fields "seedbed-fix" and "conclusion"`, path)
	}
	return fix, nil
}

// SaveAs writes the fix to a file.
func (f *Fix) SaveAs(path string) error {
	return atomicfile.Write(path, func(out io.Writer) error {
		encoder := json.NewEncoder(out)
		encoder.SetEscapeHTML(false)
		encoder.SetIndent("", "  ")
		return encoder.Encode(f)
	})
}
