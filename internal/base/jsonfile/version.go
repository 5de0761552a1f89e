package jsonfile

import (
	"encoding/json"
	"fmt"
)

// CheckVersion checks that data is a JSON object in a version of a format that this program reads. The field with the
// version is "seedbed-" and the name of the format. An object without it has version 1. Other fields are ignored,
// because those of a newer version may have other types.
func CheckVersion(data []byte, format string, latest int) error {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return At(data, int64(len(data)), err)
	}
	text, ok := fields["seedbed-"+format]
	if !ok {
		return nil
	}
	var version int
	if err := json.Unmarshal(text, &version); err != nil || version < 1 {
		return fmt.Errorf("seedbed-%s is %.40s: want the version of the format, such as %d", format, text, latest)
	}
	if version > latest {
		return fmt.Errorf("%s format version %d is too new: this program reads versions up to %d; use a newer Seedbed",
			format, version, latest)
	}
	return nil
}

// Version returns an object that has only the version of a format, for a directory that holds other files.
func Version(format string, version int) []byte {
	return fmt.Appendf(nil, "{\"seedbed-%s\": %d}\n", format, version)
}
