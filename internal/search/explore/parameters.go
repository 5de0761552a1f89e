package explore

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// ReadParameters returns a configuration with parameters such as "clients=10". The value of
// faults can be a profile, or a file with a plan.
func ReadParameters(assignments []string) (config scenarios.Config, err error) {
	config.Parameters = make(map[string]string)
	given := make(map[string]string)
	for _, assignment := range assignments {
		name, value, ok := strings.Cut(assignment, "=")
		if !ok {
			return config, fmt.Errorf("%s: want NAME=VALUE", assignment)
		}
		if other, repeated := given[name]; repeated {
			return config, fmt.Errorf("parameter %s is set twice, to %s and %s: want one value", name, other, value)
		}
		given[name] = value
		if _, profile := faults.FindProfile(value); name != "faults" || profile {
			config.Parameters[name] = value
		} else if config.Plan, err = openPlan(value); err != nil {
			return config, err
		}
	}
	return config, nil
}

// openPlan reads a file with a plan of faults. A name without an extension that is no file is
// more likely a misspelled profile.
func openPlan(path string) (faults.Plan, error) {
	file, err := os.Open(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && filepath.Ext(path) == "":
		unknown := &scenarios.UnknownError{What: "profile", Name: path}
		for _, p := range faults.Profiles() {
			unknown.Known = append(unknown.Known, p.ID)
		}
		return nil, unknown
	case errors.Is(err, fs.ErrNotExist):
		path, _ = filepath.Abs(path) // a test doesn't run where it was started
		return nil, fmt.Errorf("faults: there is no file %s", path)
	case err != nil:
		return nil, err
	}
	defer file.Close()
	plan, err := faults.ReadPlan(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return append(faults.Plan{}, plan...), nil // a nil plan would be drawn
}
