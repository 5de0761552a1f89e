package historyfile

import (
	"fmt"
	"io"

	"seedbed.example/sim/history"
)

// A Format is a file format of histories.
type Format string

// The formats that [Decode] reads.
const (
	JSONLines   Format = "json"         // JSON lines, described in the package documentation
	JepsenLog   Format = "jepsen-log"   // Jepsen's console output, jepsen.log and history.txt: 0 :invoke :read nil
	JepsenEDN   Format = "jepsen-edn"   // Jepsen's history.edn: one map per operation, in a vector or not
	PorcupineKV Format = "porcupine-kv" // key-value logs of Porcupine's tests: EDN maps with a :key
	JepsenJSON  Format = "jepsen-json"  // Jepsen's history.edn converted to JSON, as elle-cli reads it
)

// Formats returns all formats.
func Formats() []Format { return []Format{JSONLines, JepsenLog, JepsenEDN, PorcupineKV, JepsenJSON} }

// A Recording is a history that was read from a file.
type Recording struct {
	Format  Format
	Model   string // ID of the model to check it with; "" if the file neither names nor suggests one
	History *history.History

	// ByTime is nil unless the times of the events contradict the order of the lines. Then it has the
	// same operations in the order of the times. A verdict is certain only if both histories have it.
	ByTime *history.History

	Remarks
}

// Remarks are what a reader has to say about a file that it accepts.
type Remarks struct {
	Notes  []string // what was ignored or assumed, such as extra fields. Show them to the user
	Doubts Doubts
	Faults []RecordedFault // in the order of their lines
}

// Decode reads a history until the end of r. If the file is invalid or
// truncated, the error is a [*LineError]. A history without operations is an
// error too, because every check of it would succeed.
func Decode(r io.Reader, format Format) (*Recording, error) {
	return DecodeAs(r, format, "")
}

// DecodeAs is like [Decode] for a history that will be checked with a model, which tells what
// Jepsen's events mean: an :add is of a counter or of a set. If model is "", the answers of reads
// decide that.
func DecodeAs(r io.Reader, format Format, model string) (*Recording, error) {
	switch format {
	case JSONLines:
		return decodeJSON(r)
	case JepsenLog:
		return decodeJepsenLog(r, model)
	case JepsenEDN, JepsenJSON, PorcupineKV:
		return decodeJepsen(r, format, model)
	default:
		return nil, fmt.Errorf("format %q: want one of %v", format, Formats())
	}
}
