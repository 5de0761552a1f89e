package testrun

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"seedbed.example/internal/base/textfile"
)

const (
	scheduleVariable = "SEEDBED_SCHEDULE"
	maxScheduleBytes = 1 << 28
)

// HasGivenSchedule reports whether SEEDBED_SCHEDULE is set.
func HasGivenSchedule() bool { return os.Getenv(scheduleVariable) != "" }

// GivenSchedule returns the settings with which test binaries get a copy in plain UTF-8 of the file that
// SEEDBED_SCHEDULE names, if they need one. The runtime reads that file before any package can decode it.
func (s *Session) GivenSchedule() (settings []string, err error) {
	path := os.Getenv(scheduleVariable)
	var saved []byte
	if path != textfile.Stdin {
		// It may be a pipe, or relative to the directory of a package. The test binary says if it is missing.
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxScheduleBytes {
			return nil, nil
		}
		if saved, err = os.ReadFile(path); err != nil {
			return nil, fmt.Errorf("%s: %w", scheduleVariable, err)
		}
	}
	file, err := textfile.Open(path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", scheduleVariable, err)
	}
	defer file.Close()
	text, err := textfile.ReadAll(file, "the schedule", maxScheduleBytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %s: %w", scheduleVariable, textfile.Name(path), err)
	}
	if path != textfile.Stdin && bytes.Equal(text, saved) {
		return nil, nil
	}
	dir, err := os.MkdirTemp(s.directory, "given")
	if err != nil {
		return nil, err
	}
	plain := filepath.Join(dir, filepath.Base(path))
	return []string{scheduleVariable + "=" + plain}, os.WriteFile(plain, text, 0o666)
}
