package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/sim/history"
)

// readRecording reads a history from a file, or from standard input.
func readRecording(path, input string) (*history.Recording, error) {
	source := io.Reader(os.Stdin)
	if path != "-" {
		file, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		source = file
	}
	buffered := bufio.NewReaderSize(source, history.DetectionLength)
	format := history.Format(input)
	if input == "" {
		beginning, err := buffered.Peek(history.DetectionLength)
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if err := jsonfile.CheckEncoding(beginning); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if format, err = history.Detect(beginning); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	} else if err := knownFormat(format); err != nil {
		return nil, err
	}
	recording, err := history.Decode(buffered, format)
	if err != nil {
		return nil, fmt.Errorf("%s, read as %s: %w", path, format, err)
	}
	return recording, nil
}

func knownFormat(format history.Format) error {
	unknown := &unknownName{What: "input format", Name: string(format)}
	for _, f := range history.Formats() {
		if f == format {
			return nil
		}
		unknown.Known = append(unknown.Known, string(f))
	}
	return unknown
}
