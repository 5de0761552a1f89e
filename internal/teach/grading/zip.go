package grading

import (
	"archive/zip"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode/utf8"
)

func isZip(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

// isArchive reports whether a file has the name of an archive of any format.
func isArchive(name string) bool {
	extensions := []string{".zip", ".tar", ".gz", ".tgz", ".bz2", ".xz", ".zst", ".7z", ".rar"}
	return slices.Contains(extensions, strings.ToLower(path.Ext(name)))
}

// openZip returns the files of a zip file. Nothing is unpacked by the names in it: package zip removes a leading "/" or
// "../", which tools write for files outside of the current directory.
func openZip(file io.ReaderAt, size int64, l limits) (fs.FS, error) {
	// Package zip keeps the whole list of files in memory before it can be counted.
	const bytesPerEntry, searchForEnd = 300, 128 << 10
	list := &boundedReader{ReaderAt: file, left: int64(l.entries)*bytesPerEntry + searchForEnd}
	archive, err := zip.NewReader(list, size)
	if list.left < 0 {
		return nil, errors.New("the list of its files is too long: want only the code of the exercise")
	}
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, fmt.Errorf("%w: it is cut off or has another format: want a complete zip file", err)
	}
	list.unbounded = true

	entries := make(map[string]bool)
	for _, f := range archive.File {
		// Tools of Windows write backslashes and old encodings. Package zip lists such names, but can't open them.
		f.Name = strings.ReplaceAll(nameOf(&f.FileHeader), `\`, "/")
		if err := l.checkDepth(f.Name); err != nil {
			return nil, err
		}
		// A path also implies its directories.
		for name := path.Clean("/" + f.Name); name != "/" && !entries[name]; name = path.Dir(name) {
			entries[name] = true
		}
		if len(entries) > l.entries {
			return nil, l.tooManyEntries(f.Name)
		}
		const encrypted = 1
		if f.Flags&encrypted != 0 {
			return nil, fmt.Errorf("%s is encrypted: want a zip file without a password", f.Name)
		}
	}
	return zipFiles{archive}, nil
}

// A boundedReader fails after a number of bytes.
type boundedReader struct {
	io.ReaderAt
	left      int64
	unbounded bool
}

func (r *boundedReader) ReadAt(p []byte, offset int64) (int, error) {
	r.left -= int64(len(p))
	if r.left < 0 && !r.unbounded {
		return 0, io.ErrUnexpectedEOF
	}
	return r.ReaderAt.ReadAt(p, offset)
}

// nameOf returns the name of a file as UTF-8. The flag for that says little: macOS writes UTF-8 without it.
func nameOf(header *zip.FileHeader) string {
	// Some tools add the name in UTF-8 as an extra field: a tag, a length, a version, a checksum of the other name.
	const unicodePath, fieldHeader, nameOffset = 0x7075, 4, 5
	for extra := header.Extra; len(extra) >= fieldHeader; {
		tag, length := binary.LittleEndian.Uint16(extra), int(binary.LittleEndian.Uint16(extra[2:]))
		end := min(fieldHeader+length, len(extra))
		field := extra[fieldHeader:end]
		extra = extra[end:]
		if tag == unicodePath && len(field) > nameOffset &&
			binary.LittleEndian.Uint32(field[1:]) == crc32.ChecksumIEEE([]byte(header.Name)) {
			return toUTF8(string(field[nameOffset:]))
		}
	}
	return toUTF8(header.Name)
}

// codePage437 has the characters for the bytes from 128.
var codePage437 = []rune("ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐" +
	"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0")

// toUTF8 reads each element of a path that is not UTF-8 in code page 437, as the format of zip files specifies. Nothing
// records which code page a tool has really used. If it is another one, different names at least stay different.
func toUTF8(name string) string {
	elements := strings.Split(name, "/")
	for i, element := range elements {
		if utf8.ValidString(element) {
			continue
		}
		var characters []rune
		for _, b := range []byte(element) {
			if b < utf8.RuneSelf {
				characters = append(characters, rune(b))
			} else {
				characters = append(characters, codePage437[b-utf8.RuneSelf])
			}
		}
		elements[i] = string(characters)
	}
	return strings.Join(elements, "/")
}

// zipFiles adds to the errors of package zip which file they are about, and what would be right.
type zipFiles struct{ archive *zip.Reader }

func (z zipFiles) Open(name string) (fs.File, error) {
	file, err := z.archive.Open(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, err
	case errors.Is(err, zip.ErrAlgorithm):
		return nil, fmt.Errorf("%s is compressed in an unusual way: want a zip file with the method deflate", name)
	case err != nil:
		return nil, damaged(name, err)
	}
	return zipEntry{file, name}, nil
}

type zipEntry struct {
	fs.File
	name string
}

func (e zipEntry) Read(p []byte) (int, error) {
	n, err := e.File.Read(p)
	if err != nil && err != io.EOF {
		return n, damaged(e.name, err)
	}
	return n, err
}

func (e zipEntry) ReadDir(n int) ([]fs.DirEntry, error) {
	dir, ok := e.File.(fs.ReadDirFile)
	if !ok {
		return nil, fmt.Errorf("%s is no directory", e.name)
	}
	entries, err := dir.ReadDir(n)
	if err != nil && err != io.EOF {
		return nil, fmt.Errorf("%w: want a zip file in which each file has a name of its own", err)
	}
	return entries, err
}

func damaged(name string, err error) error {
	return fmt.Errorf("%s is not what its header says (%w): want a zip file that is not damaged", name, err)
}
