package jsonfile

import (
	"encoding/json"
	"io"
	"os"

	"seedbed.example/internal/base/atomicfile"
)

// Write replaces a file by the JSON of a value. Another process may read it meanwhile.
func Write(path string, value any) error {
	return atomicfile.Write(path, func(w io.Writer) error { return json.NewEncoder(w).Encode(value) })
}

// Read decodes a file that [Write] has written.
func Read(path string, value any) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, value)
}
