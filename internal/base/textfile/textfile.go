// Package textfile reads the files that users give to Seedbed, however they were saved: compressed with gzip, with a
// byte order mark, or as UTF-16, as Windows PowerShell writes them. Line ends stay as they are.
package textfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
)

// Stdin is the path that stands for the standard input.
const Stdin = "-"

// Name returns the name of a file for messages.
func Name(path string) string {
	if path == Stdin {
		return "standard input"
	}
	return path
}

// Open opens a file, or the standard input. It reads nothing yet, so it does not wait for a pipe.
func Open(path string) (io.ReadCloser, error) {
	if path == Stdin {
		return &file{source: io.NopCloser(os.Stdin)}, nil
	}
	source, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	if info, err := source.Stat(); err == nil && info.IsDir() {
		source.Close()
		return nil, fmt.Errorf("%s is a directory: want a file", path)
	}
	return &file{source: source}, nil
}

type file struct {
	source io.ReadCloser
	text   io.Reader
	err    error
}

func (f *file) Read(p []byte) (int, error) {
	if f.text == nil && f.err == nil {
		f.text, f.err = NewReader(f.source)
	}
	if f.err != nil {
		return 0, f.err
	}
	return f.text.Read(p)
}

func (f *file) Close() error { return f.source.Close() }

// NewReader returns the text of a file as UTF-8, without a byte order mark. Applying it twice does no harm.
func NewReader(source io.Reader) (io.Reader, error) {
	r := bufio.NewReaderSize(source, 64<<10)
	if magic, _ := r.Peek(2); string(magic) == "\x1f\x8b" {
		z, err := gzip.NewReader(r)
		if err != nil {
			return nil, damaged(err)
		}
		r = bufio.NewReaderSize(unzipped{z}, 64<<10)
	}
	if _, err := r.Peek(4); err != nil && err != io.EOF {
		return nil, err
	}
	head, _ := r.Peek(min(r.Buffered(), headLength)) // a terminal is not asked for more

	// All formats begin with ASCII, so UTF-16 can be recognized without a mark.
	ascii := func(low, high int) bool {
		return len(head) >= 4 && head[low] != 0 && head[low+2] != 0 && head[high] == 0 && head[high+2] == 0
	}
	switch {
	case bytes.HasPrefix(head, []byte("\xef\xbb\xbf")):
		_, err := r.Discard(3)
		return r, err
	case bytes.HasPrefix(head, []byte("\xff\xfe")) && !bytes.HasPrefix(head[2:], []byte{0, 0}), ascii(0, 1):
		return &utf16Reader{source: r, high: 1, line: 1}, nil
	case bytes.HasPrefix(head, []byte("\xfe\xff")), ascii(1, 0):
		return &utf16Reader{source: r, high: 0, line: 1}, nil
	case bytes.Contains(head, []byte{0}):
		return nil, errors.New("it is no text: if it is an archive, unpack it, and otherwise save it as UTF-8")
	}
	return r, nil
}

// headLength is enough to find a zero byte in an archive. Tar begins with a name of up to 100 bytes.
const headLength = 128

// unzipped keeps a file that is cut off from looking like the end of a text.
type unzipped struct{ *gzip.Reader }

func (u unzipped) Read(p []byte) (int, error) {
	n, err := u.Reader.Read(p)
	if err != nil && err != io.EOF {
		err = damaged(err)
	}
	return n, err
}

func damaged(err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return errors.New("the compressed file is cut off")
	}
	return fmt.Errorf("the compressed file is damaged: %w", err)
}

// ReadAll returns the text of a file that has at most limit bytes. What says what it is, such as "the plan".
func ReadAll(source io.Reader, what string, limit int) ([]byte, error) {
	text, err := NewReader(source)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(text, int64(limit)+1))
	if err == nil && len(data) > limit {
		return nil, fmt.Errorf("%s is longer than %d bytes", what, limit)
	}
	return data, err
}
