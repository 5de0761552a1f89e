package runspec

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/base/textfile"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// ReadParameters returns a configuration with parameters such as "clients=10". The value of
// faults can be a profile, or a file with a plan. Notes say where that may not mean what its writer thinks.
func ReadParameters(assignments []string) (config runner.Config, notes []string, err error) {
	config.Parameters = make(map[string]string)
	given := make(map[string]string)
	for _, assignment := range assignments {
		name, value, ok := strings.Cut(assignment, "=")
		if !ok {
			return config, nil, fmt.Errorf("%s: want NAME=VALUE", assignment)
		}
		if other, repeated := given[name]; repeated {
			return config, nil, fmt.Errorf("parameter %s is set twice, to %s and %s: want one value", name, other, value)
		}
		given[name] = value
		if _, profile := faults.FindProfile(faults.ProfileID(value)); name != "faults" || profile {
			config.Parameters[name] = plainNumber(value)
		} else if config.Plan, notes, err = openPlan(value); err != nil {
			return config, nil, err
		}
	}
	return config, notes, nil
}

// openPlan reads a file with a plan of faults. A name without an extension that is no file is
// more likely a misspelled profile.
func openPlan(path string) (plan faults.Plan, notes []string, err error) {
	file, err := textfile.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && filepath.Ext(path) == "":
		unknown := &runner.UnknownError{What: "profile", Name: path}
		for _, p := range faults.Profiles() {
			unknown.Known = append(unknown.Known, string(p.ID))
		}
		return nil, nil, unknown
	case errors.Is(err, fs.ErrNotExist):
		path, _ = filepath.Abs(path) // a test doesn't run where it was started
		return nil, nil, fmt.Errorf("faults: there is no file %s", path)
	case err != nil:
		return nil, nil, err
	}
	defer file.Close()
	text, err := textfile.ReadAll(file, "the plan", MaxBytes)
	if err == nil {
		plan, err = faults.ReadPlan(bytes.NewReader(text))
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", textfile.Name(path), err)
	}
	jsonfile.Standardize(text)
	if at := zeroLength.FindIndex(text); at != nil {
		notes = append(notes, fmt.Sprintf(`%s: line %d: %s means until fault injection stops, as no "for" does. For a moment, `+
			`write "1ms".`, textfile.Name(path), 1+bytes.Count(text[:at[0]], []byte("\n")), text[at[0]:at[1]]))
	}
	return append(faults.Plan{}, plan...), notes, nil // a nil plan would be drawn
}

var zeroLength = regexp.MustCompile(`"for" *: *"[0.]+[a-zµ]*"`)

var spelledNumber = regexp.MustCompile(`^(\d+(\.\d+)?[eE]\+?\d\d?|\d+(_\d{3})+)$`)

// plainNumber returns 10000 for 1e4 and 10_000, and any other value as it is.
func plainNumber(value string) string {
	n, err := strconv.ParseFloat(strings.ReplaceAll(value, "_", ""), 64)
	if !spelledNumber.MatchString(value) || err != nil || n > 1<<53 || n != float64(int64(n)) {
		return value
	}
	return strconv.FormatInt(int64(n), 10)
}
