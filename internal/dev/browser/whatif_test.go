package browser

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// A userModule is outside of the checkout, and has the test of testdata/token.
type userModule struct {
	t   *testing.T
	dir string
}

func newUserModule(t *testing.T) userModule {
	checkout, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	m := userModule{t, t.TempDir()}
	t.Setenv("CHECKOUT", checkout)
	expect(t, "set-up", m.shell(`cp "$CHECKOUT"/go.sum "$CHECKOUT"/internal/dev/browser/testdata/token/*.go .
		go mod init example.com/token
		go mod edit -require seedbed.example@v0.0.0 -replace "seedbed.example=$CHECKOUT"
		go list -mod=mod -test .
		go build -C "$CHECKOUT" -o "$PWD/seedbed" ./cmd/seedbed
		echo ready`), "ready")
	return m
}

func (m userModule) shell(script string) string {
	command := exec.CommandContext(m.t.Context(), "bash", "-ec", script)
	command.Dir = m.dir
	output, _ := command.CombinedOutput() // the output says what has failed
	return string(output)
}

// serve runs the line "What if" of a report, and returns the address that it prints.
func (m userModule) serve(report string) string {
	line := regexp.MustCompile(`What if: +seedbed (serve .*)`).FindStringSubmatch(report)
	if line == nil {
		m.t.Fatal(report)
	}
	server := exec.Command("./seedbed", strings.Fields(line[1])...)
	server.Dir, server.Stderr = m.dir, os.Stderr
	output, err := server.StdoutPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		m.t.Fatal(err)
	}
	m.t.Cleanup(func() {
		_ = server.Process.Signal(os.Interrupt)
		_, _ = io.Copy(io.Discard, output)
		_ = server.Wait() // Ctrl-C is how it ends
	})
	first, _ := bufio.NewReader(output).ReadString('\n')
	address := regexp.MustCompile(`http://127\.0\.0\.1:\S+`).FindString(first)
	if address == "" {
		m.t.Fatalf("serve has printed %q", first)
	}
	return address
}

func TestWhatIfWithTheNodesOfAUser(t *testing.T) {
	m := newUserModule(t)
	report := m.shell("SEEDBED_IGNORE=attempts go test -vet=off -artifacts")
	tab := openPlayTab(t, m.serve(report))
	tab.attachWhatIf()
	look := func(name string) {
		tab.do(Screen{Name: "laptop", Width: 1366, Height: 680, Scheme: "light"}.Emulate(), Settle())
		tab.screenshot("what-if-" + name)
		accessible(t, tab.ctx)
	}
	tab.shows("header", "Violated", "one holder")
	tab.shows("#lines", "4 ", "keeper crashes", "granted in attempt 1")
	tab.shows("#faults", "the crash of keeper")
	look("saved")

	tab.press("#faults [data-do=remove]")
	tab.shows("header", "Holds")
	tab.shows("#deeds", "without the crash of keeper")
	look("passes")
	tab.press("#save")
	tab.shows("#status", "testdata/seedbed/TestToken/holds-")

	// If a forgets how often it has asked, the keeper gets its first attempt again.
	tab.value("viewer.openStep(3)")
	tab.press(".cluster .node[title^='a']")
	look("menu")
	tab.press("#menu [data-do=reboot]")
	tab.shows("header", "Violated", "attempts count up")
	tab.shows("#deeds", "crash and restart a")
	look("fails-otherwise")
	tab.press("#save")

	tab.value("viewer.openStep(2)")
	tab.do(chromedp.Reload())
	tab.attachWhatIf()
	tab.shows("header", "attempts count up")
	tab.holds("viewer.stepNumber === 2")
	tab.press("#undo")
	tab.shows("header", "Holds")

	// The keeper's answer is lost, so a asks again.
	tab.value("viewer.openStep(2)")
	tab.press("#messages", "#menu [data-do=choose]")
	tab.shows("#menu", "Granted from keeper to a")
	tab.press("#menu [data-do=drop]")
	tab.shows("#deeds", "drop Granted from keeper to a", "No effect: the test's Setup allows no loss")

	expect(t, "go test", m.shell("go test -vet=off -v"), "--- PASS: TestToken/holds-", "--- FAIL: TestToken/always-attempts-count-up")

	t.Run("page", func(t *testing.T) {
		tab := openRun(t, "file://"+lastWordOf(t, report, "Page:"))
		tab.value("location.hash = '#step=2'")
		tab.do(Settle())
		tab.shows("#lines [aria-current=step]", "granted in attempt 1", "token_test.go:36 sends Granted", "k.env.Send(from, Granted{})")
		tab.screenshot("what-if-page")
		tab.keys("n")
		tab.holds("location.hash === '#step=3'")
		tab.click("#lines .without")
		tab.shows("header", "Holds")
	})
}

func lastWordOf(t *testing.T, report, label string) string {
	found := regexp.MustCompile(label + `.* (\S+)\n`).FindStringSubmatch(report)
	if found == nil {
		t.Fatalf("no %q in\n%s", label, report)
	}
	return found[1]
}

// openDelayedPings serves a failure that needs the delays of 17 Pings from two nodes, on links that keep their order.
func openDelayedPings(t *testing.T) playTab {
	t.Helper()
	text, err := os.ReadFile("testdata/delayed-pings.repro.json")
	if err != nil {
		t.Fatal(err)
	}
	tab := withFile(t, string(text)).openWhatIf()
	tab.do(Screens[0].Emulate(), Settle())
	return tab
}

func TestWhatIfChangesOnlyTheMessageThatIsAsked(t *testing.T) {
	tab := openDelayedPings(t)

	// These are the times at which the messages of the page arrive before the last step of the saved run, by their sendings.
	tab.value(`self.end = Math.max(...viewer.run.messages.filter(m => m.end && !m.lost).map(m => m.arrives))`)
	tab.value(`self.arrivals = () => new Map(viewer.run.messages.map(m => [
		m.name + ' from ' + viewer.run.name(m.from) + ' to ' + viewer.run.name(m.to) + ', sent at ' + m.sent / 1e6 + 'ms',
		m.end && !m.lost && m.arrives < end ? m.arrives : 'never',
	]))`)
	tab.value(`self.saved = arrivals()`)
	const changed = `[...arrivals()].filter(([name, at]) => saved.has(name) && saved.get(name) !== at).map(([name]) => name).join('; ')`

	const second = "Ping from node 3 to view service, sent at 40.3ms"
	tab.press("#faults li:nth-child(3) [data-do=remove]")
	tab.shows("#deeds", "without the delay of "+second)
	tab.holds("all('#faults .part').length === 16")
	if got := tab.value(changed); got != second {
		t.Errorf("these messages have another fate: %s; want only %s", got, second)
	}

	// Node 3 is now in the next view, so the nodes send other messages.
	tab.shows("#deeds", "Also: 9 lost or late messages are no longer sent")
	tab.press("#deeds summary")
	tab.holds(`all('#deeds details p').filter(line => /^.+ from .+, sent at .+, is no longer sent/.test(line.innerText)).length === 9`)
	tab.screenshot("what-if-consequences")
	accessible(t, tab.ctx)
}

func TestWhatIfTellsFaultsApartAndRemovesOneAsAWhole(t *testing.T) {
	tab := openDelayedPings(t)
	const whole = "#faults li:first-child"
	tab.shows(whole, "F1 the delay of 17 messages (Ping) from node 2 and node 3, sent from 20.4ms to 180.4ms")
	tab.holds(`new Set(all('#faults .part').map(row => row.innerText)).size === 17`)
	tab.holds(`all('#faults .part').every(row => /^F1 the delay of Ping from node \d to view service, sent at [\d.]+ms$/.test(row.innerText.trim()))`)
	tab.screenshot("what-if-parts")
	accessible(t, tab.ctx)

	tab.press(whole + " [data-do=parts]")
	tab.holds("all('#faults li').filter(row => row.offsetHeight).length === 1")

	tab.press(whole + " [data-do=remove]")
	tab.shows("header", "Holds")
	tab.shows("#deeds", "without the delay of 17 messages")
	tab.holds("!all('#faults li').length")
	tab.screenshot("what-if-whole")
}
