//go:build linux

package outside

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const sampleReport = `seedbed: TestLock/seed=7: seed 7 failed (run 8), and is being shrunk; the smallest run so far is always saved
    check failed: n1 and n3 hold the lock
--- FAIL: TestLock (1.53s)
    lock_test.go:12: seed 7 failed (run 8)
        check failed: n2 and n3 both hold the lock
        F1  at 90ms: n1 crashes, and restarts at 91ms (see step 10)
              8      600µs    n1 receives Ask from n2: writes the file owner (synced); sends Grant to n2
                                owner none → n2
              9       80ms    n2 fires timer renew
             10       90ms    n1 crashes [needed fault F1]
             11       91ms    n1 restarts
                                epoch 1 → 2
        Found in 8 runs and 61ms.
        Debug:     SEEDBED_DEBUG=11 SEEDBED_REPLAY=testdata/check-7-0badcafe.repro.json go test
        Page:      the diagram is in /tmp/seedbed-123/page.html
`

func TestRenewedQuoteStaysAnExcerpt(t *testing.T) {
	for _, c := range []struct{ name, quote, want string }{
		{
			"a right quote, in any order and layout",
			"    Found in 8 runs and 5ms.\n\n     9 80ms n2 fires ...\n",
			"    Found in 8 runs and 5ms.\n\n     9 80ms n2 fires ...\n",
		},
		{
			"a right line beside a stale one",
			"    seed 21 failed (run 22)\n      ...\n\n    Found in 8 runs and 5ms.\n\n",
			"    seed 7 failed (run 8)\n      ...\n\n    Found in 8 runs and 5ms.\n\n",
		},
		{
			"the report, and not its announcement",
			"    seed ...\n        check failed: n1 and n2 hold the lock\n",
			"    seed ...\n        check failed: n2 and n3 both hold the lock\n",
		},
		{
			"columns of steps",
			"     12      1.2ms    n3 fires timer renew\n      4         2s    n2 crashes\n",
			"      9       80ms    n2 fires timer renew\n     10       90ms    n1 crashes [needed fault F1]\n",
		},
		{
			"an aside that is gone",
			"      4        1ms    n3 fires timer renew (set long ago, in step 2)\n",
			"      9       80ms    n2 fires timer renew\n",
		},
		{
			"a shortened line",
			"      1        1ms    n2 receives Ask from n3: ...\n",
			"      8      600µs    n1 receives Ask from n2: ...\n",
		},
		{
			"a line that would grow much",
			"      1        1ms    n2 receives Ask from n3\n",
			"      8      600µs    n1 receives Ask from n2: ...\n",
		},
		{
			"a shortened word",
			"    Debug:     SEEDBED_DEBUG=4 SEEDBED_REPLAY=...\n",
			"    Debug:     SEEDBED_DEBUG=11 SEEDBED_REPLAY=...\n",
		},
		{
			"a wrapped line",
			"    n2 receives Ask from n3:\n      writes the file owner; sends Grant to n3\n",
			"    n1 receives Ask from n2:\n      writes the file owner (synced); sends Grant to n2\n",
		},
		{
			"a temporary path",
			"    Page:      the diagram is in page.html\n",
			"    Page:      the diagram is in ...\n",
		},
	} {
		got, unmatched := renew(c.quote, sampleReport, []string{"/tmp"})
		if got != c.want {
			t.Errorf("%s: got\n%swith the unmatched lines %v, want\n%s", c.name, got, unmatched, c.want)
		}
	}
}

func TestRenewingDoesNotGuess(t *testing.T) {
	for _, c := range []struct {
		name, quote string
		want        []int
	}{
		{"another event with the same values", "    seed 1 failed (run 2)\n    11 91ms n1 pauses\n", []int{1}},
		{"another message", "    1 1ms n1 receives Release from n2: removes the file owner\n", []int{0}},
		{"another fault", "    1 1ms n1 pauses [needed fault F1]\n", []int{0}},
		{"only the same beginning", "    1 1ms n1 fires timer renew: gives up its lease, logs a warning\n", []int{0}},
		{"another order", "    1 1ms n3 crashes\n    2 2ms n3 restarts\n    3 3ms n1 fires timer renew\n", []int{2}},
		{"one line twice", "    1 1ms n2 fires timer renew\n    2 2ms n3 fires timer renew\n", []int{1}},
		{"details of another step", "    1 1ms n2 fires timer renew\n        epoch 3 → 4\n", []int{1}},
	} {
		got, unmatched := renew(c.quote, sampleReport, nil)
		if !slices.Equal(unmatched, c.want) {
			t.Errorf("%s: got\n%swith the unmatched lines %v, want %v", c.name, got, unmatched, c.want)
		}
	}
}

// samplePage writes a page into a new directory.
func samplePage(t *testing.T, text string) (p *page, root string) {
	root = t.TempDir()
	write(t, filepath.Join(root, "page.md"), text)
	return &page{name: "page.md", text: text}, root
}

func TestRefusedQuoteIsCitedAndUnchanged(t *testing.T) {
	const text = "It prints:\n\n    seed 21 failed (run 22)\n    the disk is full\n\n" +
		"And:\n\n    check failed: n1 and n2 still hold the lock\n"
	for _, c := range []struct {
		subject string
		rewrite bool
		want    string
	}{
		{"seed", false, "with -rewrite.\npage.md:3: seed 21 failed (run 22)\npage.md:4: the disk is full"},
		{"seed", true, "-rewrite again.\npage.md:4: the disk is full"},
		{"still hold", true, `no excerpt with "still hold"`},
		{"deadlock", true, `page.md quotes no output with "deadlock"`},
	} {
		p, root := samplePage(t, text)
		err := p.checkQuote(root, c.subject, sampleReport, c.rewrite)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got the error %v, want %q", err, c.want)
		}
		got := read(t, filepath.Join(root, p.name))
		if got != text {
			t.Errorf("%s: the page has become\n%s", c.subject, got)
		}
	}
}

func TestRewrittenPageHasTheNewCommands(t *testing.T) {
	const format = "Paste this:\n\n    SEEDBED_DEBUG=%s.repro.json go test\n\nIt stops there.\n"
	p, root := samplePage(t, fmt.Sprintf(format, "4 SEEDBED_REPLAY=testdata/check-21000-9ac30fcf"))
	if err := p.checkQuote(root, "SEEDBED_DEBUG", sampleReport, true); err != nil {
		t.Fatal(err)
	}
	want := fmt.Sprintf(format, "11 SEEDBED_REPLAY=testdata/check-7-0badcafe")
	got := read(t, filepath.Join(root, p.name))
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	p.take(t, "SEEDBED_DEBUG=11 *")
}

func TestConcurrentRewritesKeepEachOther(t *testing.T) {
	const quotes = 50
	var stale, want string
	for i := range quotes {
		stale += fmt.Sprintf("Text.\n\n    test%d: seed 1 failed\n\n", i)
		want += fmt.Sprintf("Text.\n\n    test%d: seed 200 failed\n\n", i)
	}
	p, root := samplePage(t, stale)
	path := filepath.Join(root, p.name)
	var writers sync.WaitGroup
	for i := range quotes {
		writers.Go(func() {
			err := replaceInFile(path, fmt.Sprintf("test%d: seed 1", i), fmt.Sprintf("test%d: seed 200", i))
			if err != nil {
				t.Error(err)
			}
		})
	}
	writers.Wait()
	got := read(t, path)
	if got != want {
		t.Errorf("edits are lost:\n%s", got)
	}
}
