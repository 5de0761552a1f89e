//go:build linux

package outside

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A page is a page of the manual. Its test fails unless it runs each command that the page has.
type page struct {
	name, text string
	commands   map[string]bool // whether each has been run
}

func readPage(t *testing.T, name string) *page { return pageOf(t, name, read(t, clone()+"/"+name)) }

func pageOf(t *testing.T, name, text string) *page {
	p := &page{name: name, text: text, commands: make(map[string]bool)}
	for _, command := range commandsIn(p.text) {
		p.commands[command] = false
	}
	t.Cleanup(func() {
		for _, command := range slices.Sorted(maps.Keys(p.commands)) {
			if !p.commands[command] && !t.Failed() {
				defer t.Errorf("%s has a command that its test does not run: %s", name, command)
			}
		}
	})
	return p
}

var (
	fenced   = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	indented = regexp.MustCompile(`(?m)^(?:    +|[A-Z][a-z]+: +)(.*)$`) // or after a label of a report
	span     = regexp.MustCompile("`([^`]+)`")
	// Reports show commands after a label, such as "Replay:".
	label   = regexp.MustCompile(`^(\$|[A-Z][a-z ]+:) +`)
	comment = regexp.MustCompile(` +#.*`)
	command = regexp.MustCompile(`^([A-Z_]+=\S|(\.{1,2}/\S+|go|gofmt|seedbed|dlv|git|docker|make|curl|sudo|bash|sh|` +
		`eval|export|cd|cp|mv|rm|mkdir|cat|echo|ls) \S)`)
)

// commandsIn returns the commands in the blocks and code spans of a page.
func commandsIn(text string) (commands []string) {
	var lines []string
	for _, block := range fenced.FindAllStringSubmatch(text, -1) {
		if block[1] != "go" {
			lines = append(lines, strings.Split(block[2], "\n")...)
		}
	}
	text = fenced.ReplaceAllString(text, "")
	for _, m := range append(indented.FindAllStringSubmatch(text, -1), span.FindAllStringSubmatch(text, -1)...) {
		lines = append(lines, m[1])
	}
	for _, line := range lines {
		line = strings.Join(strings.Fields(comment.ReplaceAllString(label.ReplaceAllString(line, ""), "")), " ")
		if command.MatchString(line) {
			commands = append(commands, line)
		}
	}
	return commands
}

func TestCommandsOfAPage(t *testing.T) {
	const text = "Run `go\ntest` with `-race`:\n\n    A=1 seedbed test  # why\n    seed 1 failed\n" +
		"    Replay: go run .\n\n```sh\n$ git log\n```\n```go\ngo f()\n```\n"
	want := []string{"git log", "A=1 seedbed test", "go run .", "go test"}
	if got := commandsIn(text); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// take returns the one command of the page that matches a pattern, in which * is any text, and notes it as run.
func (p *page) take(t *testing.T, pattern string) string {
	t.Helper()
	matches := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, ".*") + "$").MatchString
	found := slices.DeleteFunc(slices.Collect(maps.Keys(p.commands)), func(c string) bool { return !matches(c) })
	if len(found) != 1 {
		t.Fatalf("%s has the commands %q for %q, want one", p.name, found, pattern)
	}
	p.commands[found[0]] = true
	return found[0]
}

// run runs a command of the page as it is written: see take, and the function run.
func (p *page) run(t *testing.T, dir, pattern string, code int, patterns ...string) string {
	t.Helper()
	return run(t, dir, p.take(t, pattern), code, patterns...)
}

// bounded returns a command of the page with flags that make it fit for a test, and logs why it needs them.
func (p *page) bounded(t *testing.T, pattern, old, new, why string) string {
	t.Helper()
	written := p.take(t, pattern)
	changed := strings.Replace(written, old, new, 1)
	t.Logf("%s: %q runs as %q, because %s", p.name, written, changed, why)
	return changed
}

// code returns the blocks of Go code.
func (p *page) code() (blocks []string) {
	for _, block := range fenced.FindAllStringSubmatch(p.text, -1) {
		if block[1] == "go" {
			blocks = append(blocks, block[2])
		}
	}
	return blocks
}
