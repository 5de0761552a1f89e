package console

import (
	"slices"
	"strings"
)

// A sieve picks the lines of ordinary tests from the diverted output. A write does not say which goroutine has made it, so
// the sieve goes by when lines appear: nodes print the same ones in run after run, also while no other test is running.
//
// It gets the output in portions, one for each run that ends. The zero value is ready for use.
type sieve struct {
	portions int
	shapes   map[string]*shape
	lines    []siftedLine // the latest that may be of another test, in their order
	bytes    int          // of those
}

// A shape stands for the lines that differ only in their numbers.
type shape struct {
	portions, last int  // how many portions have had it, and the number of the last
	ofNodes        bool // it has appeared while no other test was running
	kept           int  // how many of sieve.lines have it
}

type siftedLine struct {
	text  string
	shape *shape
}

// The limits of a sieve. Beyond them the oldest lines go, since a test logs the reason for its failure last.
const (
	mostShapes    = 10_000
	linesOfShape  = 50
	mostLines     = 1000
	mostBytes     = 1 << 20
	longestShape  = 100
	longestSifted = 16 << 10
)

// add sifts a portion of whole lines. Shared says whether another test may have been running meanwhile.
func (s *sieve) add(portion string, shared bool) {
	s.portions++
	for line := range strings.Lines(portion) {
		sh := s.shapeOf(line)
		if sh.last != s.portions {
			sh.portions++
			sh.last = s.portions
		}
		sh.ofNodes = sh.ofNodes || !shared
		if !s.isOfNodes(sh) {
			s.keep(line, sh)
		}
	}
}

func (s *sieve) shapeOf(line string) *shape {
	var key []byte
	for i := 0; i < len(line) && len(key) < longestShape; i++ {
		if line[i] < '0' || line[i] > '9' {
			key = append(key, line[i])
		}
	}
	sh := s.shapes[string(key)]
	if sh != nil {
		return sh
	}
	if s.shapes == nil {
		s.shapes = make(map[string]*shape)
	}
	sh = new(shape)
	if len(s.shapes) < mostShapes {
		s.shapes[string(key)] = sh
	}
	return sh
}

// isOfNodes reports whether lines with a shape are taken for the output of runs.
func (s *sieve) isOfNodes(sh *shape) bool {
	const often = 2 * linesOfShape // so that a short search does not swallow a steady log
	return sh.ofNodes || sh.portions > max(often, s.portions/4)
}

func (s *sieve) keep(line string, sh *shape) {
	if len(line) > longestSifted {
		line = strings.ToValidUTF8(line[:longestSifted], "") + "…\n"
	}
	s.lines = append(s.lines, siftedLine{strings.Clone(line), sh})
	s.bytes += len(line)
	sh.kept++
	if sh.kept > linesOfShape {
		s.forget(slices.IndexFunc(s.lines, func(l siftedLine) bool { return l.shape == sh }))
	}
	for len(s.lines) > mostLines || s.bytes > mostBytes {
		s.forget(0)
	}
}

func (s *sieve) forget(i int) {
	s.lines[i].shape.kept--
	s.bytes -= len(s.lines[i].text)
	s.lines = slices.Delete(s.lines, i, i+1)
}

// omit forgets the lines of a text, which has reached the terminal in another way. The sieve may be nil.
func (s *sieve) omit(text string) {
	if s == nil {
		return
	}
	for line := range strings.Lines(text) {
		i := slices.IndexFunc(s.lines, func(l siftedLine) bool { return l.text == line })
		if i >= 0 {
			s.forget(i)
		}
	}
}

// foreign returns the lines that seem to come from other tests.
func (s *sieve) foreign() string {
	var text strings.Builder
	for _, l := range s.lines {
		if !s.isOfNodes(l.shape) {
			text.WriteString(l.text)
		}
	}
	return text.String()
}
