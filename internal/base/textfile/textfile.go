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

// refused are the beginnings of files that are no text, and what to do with them.
var refused = []struct{ magic, advice string }{
	{"PK\x03\x04", "it is a zip archive: unpack it"},
	{"\x28\xb5\x2f\xfd", "it is compressed with zstd: unpack it, or use gzip"},
	{"\xfd7zXZ\x00", "it is compressed with xz: unpack it, or use gzip"},
	{"BZh91AY", "it is compressed with bzip2: unpack it, or use gzip"},
	{"\xff\xfe\x00\x00", "it is UTF-32: save it as UTF-8"},
	{"\x00\x00\xfe\xff", "it is UTF-32: save it as UTF-8"},
	{"{\\rtf", "it is rich text: save it as plain text"},
}

// NewReader returns the text of a file as UTF-8, without a byte order mark. Applying it twice does no harm.
func NewReader(source io.Reader) (io.Reader, error) {
	const mostLayers = 2 // a download may compress a compressed file
	for layers := 0; ; layers++ {
		r := bufio.NewReaderSize(source, 64<<10)
		head, err := r.Peek(8)
		if err != nil && err != io.EOF {
			return nil, err
		}
		for _, f := range refused {
			if bytes.HasPrefix(head, []byte(f.magic)) {
				return nil, errors.New(f.advice)
			}
		}
		if !bytes.HasPrefix(head, []byte("\x1f\x8b")) {
			return decode(r, head)
		}
		if layers == mostLayers {
			return nil, errors.New("it is compressed several times: unpack it")
		}
		z, err := gzip.NewReader(r)
		if err != nil {
			return nil, damaged(err)
		}
		source = unzipped{z}
	}
}

// decode recognizes UTF-16 also without a mark, since all formats begin with ASCII.
func decode(r *bufio.Reader, head []byte) (io.Reader, error) {
	const tarMagicAt = 257
	switch ascii := func(i int) bool { return len(head) >= 4 && head[i] != 0 && head[i+2] != 0 }; {
	case bytes.HasPrefix(head, []byte("\xef\xbb\xbf")):
		_, err := r.Discard(3)
		return r, err
	case bytes.HasPrefix(head, []byte("\xff\xfe")), ascii(0) && head[1] == 0 && head[3] == 0:
		return &utf16Reader{source: r, high: 1, line: 1}, nil
	case bytes.HasPrefix(head, []byte("\xfe\xff")), ascii(1) && head[0] == 0 && head[2] == 0:
		return &utf16Reader{source: r, high: 0, line: 1}, nil
	}
	if all, _ := r.Peek(r.Buffered()); len(all) > tarMagicAt && bytes.HasPrefix(all[tarMagicAt:], []byte("ustar")) &&
		all[tarMagicAt-1] == 0 {
		return nil, errors.New("it is a tar archive: unpack it")
	}
	return r, nil
}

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
