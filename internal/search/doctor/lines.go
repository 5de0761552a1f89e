package doctor

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"

	"seedbed.example/sim"
)

// A Line is the result of a run, as processes report it to each other.
type Line struct {
	Seed uint64
	Hash sim.Hash
	Name string // of the test that made the run; may be empty
}

const linePrefix = "seedbed-doctor "

// String returns the text that [ReadLines] parses: "seedbed-doctor SEED HASH",
// followed by the name if there is one.
func (l Line) String() string {
	return strings.TrimSpace(fmt.Sprint(linePrefix, l.Seed, " ", l.Hash, " ", l.Name))
}

// ReadLines parses the output of a process and calls take for each Line in it. It
// skips other text. Errors have the line number.
func ReadLines(in io.Reader, take func(Line)) error {
	scanner := bufio.NewScanner(in)
	for number := 1; scanner.Scan(); number++ {
		text, ok := strings.CutPrefix(scanner.Text(), linePrefix)
		if !ok {
			continue
		}
		line, err := parseLine(text)
		if err != nil {
			return fmt.Errorf("line %d: %w", number, err)
		}
		take(line)
	}
	return scanner.Err()
}

func parseLine(text string) (line Line, err error) {
	seed, rest, _ := strings.Cut(text, " ")
	hash, name, _ := strings.Cut(rest, " ")
	if line.Seed, err = strconv.ParseUint(seed, 10, 64); err != nil {
		return line, fmt.Errorf("seed %q: want an integer", seed)
	}
	line.Name = strings.TrimSpace(name)
	return line, line.Hash.UnmarshalText([]byte(hash))
}
