package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/filename"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
)

// ReproVersion is the version of the repro files that are written. [ReadRepro] reads this and all earlier versions.
const ReproVersion = 9

// ReproSuffix is the end of the name of every repro file.
const ReproSuffix = ".repro.json"

// OpenRepro reads a repro file. Errors include the path and the line.
func OpenRepro(path string) (*Repro, error) {
	file, err := textfile.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	repro, err := ReadRepro(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", textfile.Name(path), err)
	}
	return repro, nil
}

// ReadRepro reads a repro. Errors include the line, unless the input is no text at all.
func ReadRepro(in io.Reader) (*Repro, error) {
	data, err := textfile.ReadAll(in, "the repro file", runspec.MaxBytes)
	if err != nil {
		return nil, err
	}
	jsonfile.Standardize(data)
	data = module.Translate(data)
	if err := checkVersion(data); err != nil {
		return nil, err
	}
	var file struct {
		Repro
		Plan      *json.RawMessage `json:"plan"` // decoded by faults.ReadPlan
		TraceHash *sim.Hash        `json:"traceHash"`
		SeedText  string           `json:"seedText"`

		// Older files may have these, which say nothing about the run.
		Search        json.RawMessage `json:"search"`
		SearchVersion int             `json:"searchVersion"`
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&file); err != nil {
		return nil, jsonfile.At(data, decoder.InputOffset(), err)
	}
	if name, offset := jsonfile.RepeatedField(data); name != "" {
		return nil, jsonfile.At(data, offset, fmt.Errorf("%s: repeated field", name))
	}
	switch {
	case file.Scenario == "":
		return nil, jsonfile.At(data, 0, errors.New(`missing field "scenario"`))
	case file.Plan == nil:
		return nil, jsonfile.At(data, 0, errors.New(`missing field "plan": want an array of faults, which may be empty`))
	case file.SeedText != "" && file.SeedText != fmt.Sprint(file.Seed):
		err := fmt.Errorf("seed is %d, but seedText is %q: want the same number; a tool may have rounded seed", file.Seed, file.SeedText)
		return nil, jsonfile.At(data, int64(bytes.Index(data, []byte(`"seedText"`))), err)
	case file.TraceHash == nil:
		return nil, jsonfile.At(data, 0, errors.New(`missing field "traceHash"`))
	}
	if err := file.Listed.check(); err != nil {
		return nil, jsonfile.At(data, int64(max(bytes.LastIndex(data, []byte(`"steps"`)), 0)), err)
	}
	if field, err := file.checkNames(); err != nil {
		return nil, jsonfile.At(data, int64(max(bytes.Index(data, []byte(`"`+field+`"`)), 0)), err)
	}
	file.Repro.TraceHash = *file.TraceHash
	before := bytes.Index(data, *file.Plan)
	lines := bytes.Repeat([]byte("\n"), bytes.Count(data[:before], []byte("\n"))) // for the line numbers of errors
	if file.Repro.Plan, err = faults.ReadPlan(bytes.NewReader(append(lines, *file.Plan...))); err != nil {
		return nil, err
	}
	file.dropKindOfPassedPanic()
	file.dropDefaultBound()
	return &file.Repro, nil
}

// dropDefaultBound is for a file of real code up to version 8, which has a bound even if its test has stated none.
func (r *Repro) dropDefaultBound() {
	const lastWithDefault = 8
	hasRealCode := r.Versions.Modules != "" || len(r.Versions.Programs) > 0 || r.Versions.Postgres != ""
	if r.Version <= lastWithDefault && hasRealCode && r.Parameters["bound"] == "30s" && r.Stated["bound"] == "" {
		delete(r.Parameters, "bound")
	}
}

// checkVersion checks that data is JSON with a known version. It ignores all
// other fields, because those of a newer version may have other types.
func checkVersion(data []byte) error {
	var header struct {
		Version *int `json:"seedbed-repro"`
	}
	err := json.Unmarshal(data, &header)
	switch {
	case bytes.HasPrefix(bytes.TrimSpace(data), []byte("[")):
		return jsonfile.At(data, 0, errors.New("not a repro file but an array; to run a plan of faults, use: seedbed run SCENARIO --faults FILE"))
	case err != nil:
		return jsonfile.At(data, int64(len(data)), err)
	case header.Version == nil:
		return jsonfile.At(data, 0, errors.New(`not a repro file: missing field "seedbed-repro"`))
	case *header.Version > ReproVersion:
		return jsonfile.At(data, 0, fmt.Errorf("repro format version %d is too new: this program reads versions up to %d", *header.Version, ReproVersion))
	case *header.Version < 1:
		return jsonfile.At(data, 0, fmt.Errorf("repro format version %d: want 1 to %d", *header.Version, ReproVersion))
	}
	return nil
}

// WriteJSON writes the repro in the format that [ReadRepro] reads, with each
// override and each fault on a line of its own.
func (r *Repro) WriteJSON(out io.Writer) error {
	file := struct {
		Repro
		SeedText string `json:"seedText,omitempty"`
	}{Repro: *r}
	if r.Seed >= 1<<53 { // JavaScript rounds such a seed
		file.SeedText = fmt.Sprint(r.Seed)
	}
	file.Violation = redacted(r.Violation) // it may have been read from an older file

	// A reader wants arrays, and no null.
	file.Plan = append(faults.Plan{}, r.Plan...)
	if r.Listed != nil {
		file.Listed = new(*r.Listed)
		file.Listed.Plan = append(faults.Plan{}, r.Listed.Plan...)
		file.Listed.List = append([]steplist.Step{}, r.Listed.List...)
	}

	var compact bytes.Buffer
	encoder := json.NewEncoder(&compact)
	encoder.SetEscapeHTML(false) // subjects such as "1->2 Vote" stay readable
	if err := encoder.Encode(&file); err != nil {
		return err
	}
	_, err := fmt.Fprintln(out, layOut(bytes.TrimSpace(compact.Bytes()), "\n"))
	return err
}

// layOut gives each field of an object a line, and each object of an array. The value is valid JSON without spaces, so
// decoding it can't fail. Newline includes the indentation of the value.
func layOut(value json.RawMessage, newline string) string {
	isObject := bytes.HasPrefix(value, []byte(`{"`))
	if !isObject && !bytes.HasPrefix(value, []byte("[{")) {
		return string(value)
	}
	inner := newline + "  "
	var lines []string
	decoder := json.NewDecoder(bytes.NewReader(value))
	_, _ = decoder.Token() // the opening bracket
	for decoder.More() {
		var item json.RawMessage
		if !isObject {
			_ = decoder.Decode(&item)
			lines = append(lines, string(item))
			continue
		}
		token, _ := decoder.Token()
		name, _ := json.Marshal(token)
		_ = decoder.Decode(&item)
		lines = append(lines, fmt.Sprintf("%s: %s", name, layOut(item, inner)))
	}
	opening, closing := string(value[0]), string(value[len(value)-1])
	return opening + inner + strings.Join(lines, ","+inner) + newline + closing
}

// Save writes the repro to its file in dir, and returns the path.
func (r *Repro) Save(dir string) (file string, err error) {
	file = r.PathIn(dir)
	return file, r.SaveAs(file)
}

// PathIn returns the path of the repro's file in dir. The name is made of the scenario, the mistake, the seed and the
// trace hash, so that saving the same run again does not create another file.
func (r *Repro) PathIn(dir string) string {
	name := path.Base(r.Scenario) // that of a Go test begins with the path of its package
	if _, mistake, ok := strings.Cut(r.Mistake, "."); ok {
		name += "-" + mistake
	}
	name = fmt.Sprintf("%s-%d-%v%s", name, r.Seed, r.TraceHash.String()[:8], ReproSuffix)
	return filepath.Join(dir, filename.Portable(name))
}

// SaveAs writes the repro to a file and creates its directory if needed.
func (r *Repro) SaveAs(path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return atomicfile.Write(path, r.WriteJSON)
}
