package historyfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
)

// MaxLine is the maximum length in bytes of an event in EDN or JSON, and of a line of a log.
const MaxLine = 1 << 20

// A LineError is an error in a line of a file.
type LineError struct {
	Line int // from 1
	Err  error
}

// Error implements error.
func (e *LineError) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

// Unwrap returns the error without the line.
func (e *LineError) Unwrap() error { return e.Err }

// atLine returns an error as one in a line, and nil for nil.
func atLine(line int, err error) error {
	if err == nil {
		return nil
	}
	return &LineError{line, err}
}

var (
	errLong     = fmt.Errorf("the line is longer than %d bytes", MaxLine)
	errEncoding = errors.New("the line is not valid UTF-8: want a text file, saved as UTF-8")
)

// eachLine calls take for each line, without its end, and says whether it had one. It returns the
// number of lines. Its errors are of type [*LineError].
func eachLine(r io.Reader, take func(text []byte, line int, ended bool) error) (lines int, err error) {
	input := bufio.NewReaderSize(r, 16<<10)
	var long []byte
	for {
		text, end := input.ReadSlice('\n')
		for long = long[:0]; end == bufio.ErrBufferFull && len(long) <= MaxLine; text = long {
			if len(long) == 0 {
				long = append(long, text...)
			}
			text, end = input.ReadSlice('\n')
			long = append(long, text...)
		}
		if end == io.EOF && len(text) == 0 {
			return lines, nil
		}
		text = bytes.TrimRight(text, "\r\n")
		switch {
		case end == bufio.ErrBufferFull || len(text) > MaxLine:
			return lines, &LineError{lines + 1, errLong}
		case end != nil && end != io.EOF:
			return lines, &LineError{lines + 1, end}
		}
		for more := true; more; { // a carriage return alone ends a line too
			var line []byte
			line, text, more = bytes.Cut(text, []byte("\r"))
			lines++
			if err := take(line, lines, more || end == nil); err != nil {
				return lines, &LineError{lines, err}
			}
		}
		if end == io.EOF {
			return lines, nil
		}
	}
}
