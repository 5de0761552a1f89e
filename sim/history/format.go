package history

import (
	"bytes"
	"errors"
	"fmt"
	"io"
)

// A Format is a file format of histories.
type Format string

// The formats that [Decode] reads.
const (
	JSONLines   Format = "json"         // JSON lines, described in the package documentation
	JepsenLog   Format = "jepsen-log"   // logs of older Jepsen tests: INFO  jepsen.util - 0 :invoke :read nil
	JepsenEDN   Format = "jepsen-edn"   // Jepsen's history.edn: one map per operation, in a vector or not
	PorcupineKV Format = "porcupine-kv" // key-value logs of Porcupine's tests: EDN maps with a :key
)

// Formats returns all formats.
func Formats() []Format { return []Format{JSONLines, JepsenLog, JepsenEDN, PorcupineKV} }

// A Recording is a history that was read from a file.
type Recording struct {
	Format  Format
	Model   string // ID of the model to check it with; "" if the file has none
	History *History

	// ByTime is nil unless the times of the events contradict the order of the lines. Then it has the
	// same operations in the order of the times. A verdict is certain only if both histories have it.
	ByTime *History
}

// Decode reads a history until the end of r. If the file is invalid or
// truncated, the error is a [*LineError]. A history without operations is an
// error too, because every check of it would succeed.
func Decode(r io.Reader, format Format) (*Recording, error) {
	switch format {
	case JSONLines:
		return decodeJSON(r)
	case JepsenLog:
		return decodeJepsenLog(r)
	case JepsenEDN:
		return decodeEDN(r, jepsenEDN)
	case PorcupineKV:
		return decodeEDN(r, porcupineKV)
	default:
		return nil, fmt.Errorf("format %q: want one of %v", format, Formats())
	}
}

// DetectionLength is the number of bytes that [Detect] needs.
const DetectionLength = 4096

// Detect returns the format of a file that starts with prefix, which should
// have [DetectionLength] bytes if the file is that long.
func Detect(prefix []byte) (Format, error) {
	text := bytes.TrimLeft(prefix, " \t\r\n,")
	switch {
	case len(text) == 0:
		return "", &LineError{1, errors.New("the file is empty")}
	case isJSONObject(text):
		return JSONLines, nil
	case bytes.ContainsAny(text[:1], "{[(#;"):
		if hasKey(text) {
			return PorcupineKV, nil
		}
		return JepsenEDN, nil
	case bytes.Contains(text, []byte(jepsenLogger)):
		return JepsenLog, nil
	default:
		first, _, _ := bytes.Cut(text, []byte("\n"))
		return "", &LineError{1, fmt.Errorf("%s: unknown format: want one of %v", excerpt(string(first)), Formats())}
	}
}

// isJSONObject reports whether text starts with a JSON object. In EDN, a
// keyword follows the brace instead of a string.
func isJSONObject(text []byte) bool {
	inside, brace := bytes.CutPrefix(text, []byte("{"))
	inside = bytes.TrimLeft(inside, " \t\r\n")
	return brace && (len(inside) == 0 || inside[0] == '"' || inside[0] == '}')
}

// hasKey reports whether the first EDN map has a :key.
func hasKey(text []byte) bool {
	firstMap, _, _ := bytes.Cut(text, []byte("}"))
	return bytes.Contains(firstMap, []byte(":key "))
}
