package store

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/search/runspec"
)

// sessionVersion is the version of the files of a [SavedHunt]. Version 1 has neither the pattern of ignored failures
// nor the program. The later ones differ in the search that made their runs.
const sessionVersion = 8

// A HuntSpec is everything that determines the runs of a hunt and what counts as a failure, as JSON. The number of
// runs is not part of it, so that a hunt can be extended or divided.
type HuntSpec struct {
	runspec.RunSpec          // what all runs have in common
	Strategy        string   `json:"strategy,omitempty"`
	Depth           int      `json:"depth,omitempty"`
	Domains         []string `json:"domains,omitempty"`
	From            uint64   `json:"from"`
	Ignore          string   `json:"ignore,omitempty"`
}

// A sessionConfig is the content of hunt.json.
type sessionConfig struct {
	Version int `json:"seedbed-hunt"`
	HuntSpec

	SearchVersion int `json:"searchVersion,omitempty"` // older files may have it, and it has no meaning today
}

// readConfig returns the hunt in the file if it has the same runs as now. If there is no file, it creates one.
func readConfig(path string, now *sessionConfig) (*sessionConfig, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		// This file is written first: results without it are not those of a hunt.
		if results := filepath.Join(filepath.Dir(path), resultsName); exists(results) {
			return nil, fmt.Errorf("%s exists, but %s does not: choose another directory", results, path)
		}
		return now, writeConfig(path, now)
	}
	if err != nil {
		return nil, err
	}
	if err := jsonfile.CheckVersion(text, "hunt", sessionVersion); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var saved sessionConfig
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&saved); err != nil {
		return nil, fmt.Errorf("%s: %w", path, jsonfile.At(text, decoder.InputOffset(), err))
	}
	if saved.Version < 1 {
		return nil, fmt.Errorf(`%s: not the state of a hunt: want a field "seedbed-hunt" from 1 to %d`, path,
			sessionVersion)
	}
	saved.Plan = TranslatePlan(saved.Scenario, saved.Plan)
	saved.Mixed = now.Mixed // the hunt goes on with today's default profile
	return &saved, compareSpecs(path, saved.HuntSpec, now.HuntSpec)
}

func writeConfig(path string, c *sessionConfig) error {
	return atomicfile.Write(path, func(out io.Writer) error { return json.NewEncoder(out).Encode(c) })
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// compareSpecs returns an error that names the first field in which the runs of two hunts differ.
func compareSpecs(path string, saved, now HuntSpec) error {
	saved.Ignore = now.Ignore // it changes no run
	a, b := reflect.ValueOf(saved), reflect.ValueOf(now)
	for _, f := range reflect.VisibleFields(a.Type()) {
		if f.Anonymous {
			continue
		}
		if was, is := fieldText(a.FieldByIndex(f.Index)), fieldText(b.FieldByIndex(f.Index)); was != is {
			field, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			return fmt.Errorf("%s: saved by a different hunt: %s is %s in the file, and %s now; "+
				"choose another directory", path, field, was, is)
		}
	}
	return nil
}

// fieldText returns the value of a field for a comparison and its message.
func fieldText(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.String:
		return cmp.Or(v.String(), "none")
	case v.Kind() == reflect.Map && v.Len() == 0, v.Kind() == reflect.Slice && v.IsNil():
		return "none"
	}
	text, err := json.Marshal(v.Interface())
	if err != nil {
		return err.Error()
	}
	return string(text)
}
