//seedbed:allow what a run prints changes nothing in it

package console

import (
	"io"
	"os"
	"runtime"
	"strings"
)

// A sink is the temporary file to which the output is diverted. Errors of its operations only lose that output.
type sink struct {
	writer, reader *os.File
	lifeline       *os.File // which keeps the process of lastWords waiting; nil if there is none
	ends           int      // of diversions
	dropped        int64    // bytes since the last drain

	sieve  *sieve // nil unless another test has been running since the last drain
	sifted int64  // how much of the file the sieve has got
	shared bool   // another test may have printed since then
}

// openSink returns nil if there can be no such file.
func openSink() *sink {
	reader, err := os.CreateTemp("", "seedbed-output-*")
	if err != nil {
		return nil
	}
	writer, err := os.OpenFile(reader.Name(), appendFlags(), 0)
	_ = os.Remove(reader.Name()) // Windows does that when the writer is closed
	if err != nil {
		reader.Close()
		return nil
	}
	s := &sink{writer: writer, reader: reader}
	s.startLastWords()
	return s
}

func appendFlags() int {
	const deleteOnClose = 0x04000000 // FILE_FLAG_DELETE_ON_CLOSE
	if runtime.GOOS == "windows" {
		return os.O_WRONLY | os.O_APPEND | deleteOnClose
	}
	return os.O_WRONLY | os.O_APPEND
}

// lastWords waits for the end of this process, and prints what is then left in the sink. There is something only if a run has
// ended the process, as log.Fatal does, and that is the reason.
const lastWords = `read -r _
last=$(tail -n 10 <&3)
[ -z "$last" ] || printf 'seedbed: the process has ended during a run. This was printed last:\n%s\n' "$last" >&2`

func (s *sink) startLastWords() {
	theirs, ours, err := os.Pipe()
	if err != nil {
		return
	}
	defer theirs.Close()
	files := []*os.File{theirs, nil, &streams[1].real, s.reader}
	shell, err := os.StartProcess("/bin/sh", []string{"sh", "-c", lastWords}, &os.ProcAttr{Files: files})
	if err != nil {
		ours.Close()
		return
	}
	_ = shell.Release()
	s.lifeline = ours
}

// receive diverts the streams to the sink. Without a shell, a search leaves the standard error alone, since its last words
// would be lost.
func (s *sink) receive(recorded bool) {
	replace(streams[0].file, s.writer)
	if recorded || s.lifeline != nil {
		replace(streams[1].file, s.writer)
	}
}

func (s *sink) size() int64 {
	info, err := s.reader.Stat()
	if err != nil {
		return 0
	}
	return info.Size()
}

func (s *sink) readFrom(offset int64) string {
	size := s.size()
	if size <= offset {
		return ""
	}
	text, _ := io.ReadAll(io.NewSectionReader(s.reader, offset, size-offset))
	return string(text)
}

func (s *sink) truncate(size int64) {
	_ = s.reader.Truncate(size)
	s.sifted = min(s.sifted, size)
}

// sift gives the sieve what was printed since the last call. Shared says whether another test is running now.
func (s *sink) sift(shared bool) {
	meanwhile := s.shared || shared
	s.shared = shared
	if s.sieve == nil && !meanwhile {
		return
	}
	if s.sieve == nil {
		s.sieve = new(sieve)
	}
	text := s.readFrom(s.sifted)
	whole := text[:strings.LastIndexByte(text, '\n')+1]
	s.sifted += int64(len(whole))
	s.sieve.add(whole, meanwhile)
}

// limit keeps a long search from filling the disk.
func (s *sink) limit() {
	const every, largest = 16, 1 << 20
	s.ends++
	if s.ends%every != 0 {
		return
	}
	size := s.size()
	if size > largest {
		s.dropped += size
		s.truncate(0)
	}
}

func (s *sink) drain() (dropped int64) {
	const fewLines, fewBytes = 10, 4 << 10
	dropped, s.dropped = s.dropped+s.size(), 0
	if dropped <= fewBytes {
		text := s.readFrom(0)
		if strings.Count(text, "\n") <= fewLines {
			_, _ = streams[0].real.WriteString(text)
			s.sieve.omit(text)
			dropped = 0
		}
	}
	dropped = max(dropped-s.passOnForeign(), 0)
	s.sieve = nil
	s.truncate(0)
	return dropped
}

// passOnForeign prints the lines that seem to come from other tests, and returns their size.
func (s *sink) passOnForeign() int64 {
	if s.sieve == nil {
		return 0
	}
	text := s.sieve.foreign()
	if text == "" {
		return 0
	}
	const heading = "seedbed: this was printed while other tests ran beside a simulation; frequent lines are left out:\n"
	_, _ = streams[0].real.WriteString(heading + text)
	return int64(len(text))
}

// passOn prints up to so many lines of a text, and returns how many more may follow.
func passOn(text string, lines int) (left int) {
	if lines <= 0 {
		return lines
	}
	var shown strings.Builder
	for line := range strings.Lines(text) {
		shown.WriteString(line)
		if strings.HasSuffix(line, "\n") {
			lines--
		}
		if lines == 0 {
			shown.WriteString("seedbed: further output of this run is left out here\n")
			break
		}
	}
	_, _ = streams[0].real.WriteString(shown.String())
	return lines
}
