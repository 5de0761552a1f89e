package simtest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/base/shell"
)

// Rapid tells the seed of a failure only to its log and to the file in which it saves that failure. The file alone repeats
// it here, but a command that is pasted from the log of a CI job needs the seed.

// rapidFiles returns the files in which rapid has saved failures of a test.
func rapidFiles(test string) []string {
	name := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' {
			return r
		}
		return '_'
	}, test)
	files, _ := filepath.Glob(filepath.Join("testdata", "rapid", name, "*.fail")) // the name has no pattern in it
	return files
}

// rapidHeader matches the line of such a file that has its version and its seed.
var rapidHeader = regexp.MustCompile(`(?m)^v[\d.]+#([1-9]\d*)\r?$`)

// givenSeed matches the flag with the first seed of a search, as [ownFlags] repeats it.
var givenSeed = regexp.MustCompile(` '?-rapid\.seed='?\d+'`)

// noteRapidSeed says what a test that passes with a given seed of rapid does not show.
func (p *property) noteRapidSeed() {
	seed := flagValue("rapid.seed")
	if seed != "" && seed != "0" {
		p.noteIfPasses("the runs of -rapid.seed=" + seed + " depend on the code and on the releases of Seedbed " +
			"and rapid, so after a change of those they do not show that a failure is fixed.")
	}
}

// rapidCommand returns the command that repeats the failure of a test, which had some files before it began.
func rapidCommand(test string, before []string) string {
	files := rapidFiles(test)
	for _, file := range files {
		if slices.Contains(before, file) && len(files) > 1 { // of several old ones, any may be the one that has failed
			continue
		}
		text, _ := os.ReadFile(file) // without it, rapid's own line has the seed
		header := rapidHeader.FindSubmatch(text)
		if header != nil {
			return givenSeed.ReplaceAllString(testCommand(test), "") + " " + shell.Current().Word("-rapid.seed="+string(header[1]))
		}
	}
	return testCommand(test)
}
