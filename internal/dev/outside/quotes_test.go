//go:build linux

package outside

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the output that pages quote from what the commands print")

var indentedBlock = regexp.MustCompile(`(?m)(^    .*\n+)+`)

// shows checks that the page quotes an output, in its first indented block that has a subject. With -rewrite it renews a
// stale quote, so the subject must be a text that does not depend on the seed.
func (p *page) shows(t *testing.T, subject, output string) {
	t.Helper()
	err := p.checkQuote(checkout, subject, output, *rewrite)
	if err != nil { // the test goes on, since one change of the output often outdates several quotes
		t.Errorf("%v\nThe command prints:\n%s", err, output)
	}
}

// checkQuote is shows for the file of the page below a directory.
func (p *page) checkQuote(root, subject, output string, rewrite bool) error {
	blocks := indentedBlock.FindAllString(p.text, -1)
	i := slices.IndexFunc(blocks, func(block string) bool { return strings.Contains(block, subject) })
	if i < 0 {
		return fmt.Errorf("%s quotes no output with %q", p.name, subject)
	}
	quote := blocks[i]
	stale := staleLines(quote, output)
	if len(stale) == 0 {
		return nil
	}
	path := filepath.Join(root, p.name)
	if !rewrite {
		return fmt.Errorf("the command does not print these lines. To renew them, run this test with -rewrite.\n%s",
			p.cite(path, quote, stale))
	}

	renewed, unmatched := renew(quote, output, privateDirectories(root))
	if len(unmatched) > 0 {
		return fmt.Errorf("the quote is unchanged, since these lines have no counterpart in the output, in this order. "+
			"Replace or delete them, and run the test with -rewrite again.\n%s", p.cite(path, quote, unmatched))
	}
	if !strings.Contains(renewed, subject) || len(staleLines(renewed, output)) > 0 {
		return fmt.Errorf("the quote is unchanged, since the most similar lines are no excerpt with %q:\n%s%s",
			subject, renewed, p.cite(path, quote, stale))
	}
	if err := replaceInFile(path, quote, renewed); err != nil {
		return fmt.Errorf("%s: %w", p.name, err)
	}
	p.replaceBlock(quote, renewed)
	log.Printf("%s: the quote with %q is rewritten. Check that the text around it is still true.", p.name, subject)
	return nil
}

// privateDirectories returns the directories of this computer that a command may print.
func privateDirectories(root string) []string {
	directories := []string{root, filepath.Clean(os.TempDir())}
	if user, err := os.UserHomeDir(); err == nil { // which has the caches
		directories = append(directories, user)
	}
	return directories
}

// cite lists some lines of a quote with their numbers in the file, which may have more than the text of the page.
func (p *page) cite(path, quote string, indexes []int) string {
	text := p.text
	file, err := os.ReadFile(path)
	if err == nil && strings.Contains(string(file), quote) {
		text = string(file)
	}
	before, _, _ := strings.Cut(text, quote)
	first := strings.Count(before, "\n") + 1
	lines := strings.Split(quote, "\n")
	var cited []string
	for _, i := range indexes {
		cited = append(cited, fmt.Sprintf("%s:%d: %s", p.name, first+i, strings.TrimSpace(lines[i])))
	}
	return strings.Join(cited, "\n")
}

// replaceBlock changes the page for the rest of its test, which may run a command that the block has.
func (p *page) replaceBlock(old, renewed string) {
	p.text = strings.Replace(p.text, old, renewed, 1)
	commands := make(map[string]bool)
	for _, command := range commandsIn(p.text) {
		commands[command] = p.commands[command]
	}
	p.commands = commands
}

// replaceInFile replaces a text in what a file has now, and so keeps the edits of other tests and processes.
func replaceInFile(path, old, renewed string) (err error) {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }() // which also releases the lock
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}
	content, err := io.ReadAll(file)
	if err != nil {
		return err
	}
	before, after, found := strings.Cut(string(content), old)
	if !found {
		return errors.New("the quote has been edited since the tests began, so run the test again")
	}
	text := before + renewed + after
	if _, err := file.WriteAt([]byte(text), 0); err != nil {
		return err
	}
	return file.Truncate(int64(len(text)))
}
