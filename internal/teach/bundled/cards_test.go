//go:build long || slow

package bundled_test

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// parseMode returns the scenario and the parameters of a mode, such as "raft membership=yes".
func parseMode(t *testing.T, mode string) (*runner.Scenario, map[string]string) {
	t.Helper()
	words := strings.Fields(mode)
	s, err := bundled.Find(words[0])
	if err != nil {
		t.Fatal(err)
	}
	parameters := make(map[string]string)
	for _, word := range words[1:] {
		name, value, _ := strings.Cut(word, "=")
		parameters[name] = value
	}
	return s, parameters
}

// linesOf returns the parts of a frame that are lines of its card.
func linesOf(f sketch.Frame) []sketch.Part {
	return slices.DeleteFunc(slices.Clone(f.Parts), func(p sketch.Part) bool {
		return p.Kind == "role" || p.Kind == "legend" || p.Kind == "notation"
	})
}

// Each server has a card of a fixed size, each protocol speaks in its own words, and recording changes no run. These checks
// share their recordings, which take most of the time.
func TestRecordingsOfEachScenario(t *testing.T) {
	modes := []string{
		"raft membership=yes keys=40", "primarybackup mode=async keys=40", "quorum keys=40", "dynamo keys=40 conflicts=lww",
		"partition keys=40", "transaction commit=paxos keys=40", "lsm keys=40", "lock keys=40",
		"delivery guarantee=at-least-once", "saga operations=150", "outbox operations=300",
	}
	for _, s := range bundled.All() {
		modes = append(modes, s.ID)
	}
	modes = slices.AppendSeq(modes, maps.Keys(vocabularies))
	slices.Sort(modes)
	for _, mode := range slices.Compact(modes) {
		t.Run(mode, func(t *testing.T) {
			s, parameters := parseMode(t, mode)
			vocabulary, hasVocabulary := vocabularies[mode]
			seeds := []uint64{1, 2}
			if hasVocabulary {
				seeds = append(seeds, 3)
			}
			var correct, mistaken string
			for _, seed := range seeds {
				w := checkedRecording(t, s, runner.Config{Seed: seed, Parameters: parameters})
				frames := record.Of(w).Sketches.Frames()
				checkCards(t, w, frames)
				if hasVocabulary {
					correct += wordsOf(w, frames)
					config := runner.Config{Seed: seed, Parameters: parameters, Mistake: vocabulary.mistake, Record: true}
					w = runScenario(t, s, config).World
					mistaken += wordsOf(w, record.Of(w).Sketches.Frames())
				}
			}
			if hasVocabulary {
				vocabulary.check(t, correct, mistaken)
			}
		})
	}
}

func checkCards(t *testing.T, w *engine.World, frames []sketch.Frame) {
	recording := record.Of(w).Sketches
	for _, id := range w.Servers() {
		if !recording.Drawn[int(id)] {
			t.Fatalf("%s has attached no sketch", w.Name(id))
		}
	}
	heights := make(map[int]int)
	for _, f := range frames {
		if !recording.Drawn[f.Node] { // a client
			continue
		}
		name, lines := w.Name(sim.NodeID(f.Node)), linesOf(f)
		heights[f.Node] = cmp.Or(heights[f.Node], len(lines))
		if len(lines) > sketch.MaxLines || len(lines) != heights[f.Node] {
			t.Fatalf("the card of %s had %d lines at first, and then these: %v", name, heights[f.Node], lines)
		}
		for _, line := range lines {
			if utf8.RuneCountInString(line.Text+line.Content) > sketch.Width || len(line.Cells) > sketch.MaxCells {
				t.Fatalf("the card of %s has no room for %+v", name, line)
			}
			if line.Kind == "field" && (line.Content == "" || strings.Contains(line.Content, "%!")) {
				t.Fatalf("the card of %s has no proper value in %+v", name, line)
			}
		}
	}
}

// wordsOf returns all that a run shows in words, a line for each: the fields of its cards, its notes and its messages.
func wordsOf(w *engine.World, frames []sketch.Frame) string {
	var text strings.Builder
	for _, f := range frames {
		for _, line := range linesOf(f) {
			fmt.Fprintf(&text, "%s shows %s: %s\n", w.Name(sim.NodeID(f.Node)), line.Text, line.Content)
		}
	}
	for _, e := range w.Trace().Events {
		switch e.Kind {
		case sim.NoteEvent:
			fmt.Fprintf(&text, "%s %s\n", w.Name(e.Node), e.Detail)
		case sim.SendEvent:
			fmt.Fprintf(&text, "%s: %s\n", e.Name, e.Detail)
		}
	}
	return text.String()
}

// A vocabulary has the words that the runs of a protocol must show.
type vocabulary struct {
	mistake      string
	always       []string // patterns of lines
	right, wrong string   // the pattern of a note without the mistake, and with it
}

// vocabularies has one for each protocol, by its mode.
var vocabularies = map[string]vocabulary{
	"raft": {"raft.staleLeaderRead", []string{`shows values: x = "`, `shows leader: node \d`},
		`asks a majority whether it still leads`, `answers the read from its own state`},
	"paxos": {"paxos.promiseNotDurable", []string{`shows accepted: ".*" in `, `Prepare: ballot \d+\.\d for `},
		`promises ballot \S+ for \S+$`, `, without fsync`},
	"primarybackup": {"primarybackup.unaskedRead", []string{`view service shows primary: node 2`, `shows values: x = "`},
		`asks its backups whether it is still primary`, `answers the read from its own state`},
	"quorum": {"quorum.noWriteBack", []string{`shows version: \d+ of client \d`, `Put: \w+ = ".*" \(version \d+\)`},
		`writes ".*" back to a quorum`, `returns ".*" without writing it back`},
	"dynamo": {"dynamo.falseOverwrite", []string{`shows versions: "`, `Put: .*, has seen \d+ writes? of node \d`},
		`keeps ".*" beside it`, `, which the client has not seen`},
	"crdt": {"crdt.removeUnseen", []string{`shows tags: red`, `merges its views \(\d+\) with node \d's`},
		`removes \w+ from tags as added by update`, `removes \w+ from tags, whichever update adds it`},
	"partition": {"partition.deletesTooEarly", []string{`shows serves: \w+ = "`, `coordinator shows to: node \d`},
		`keeps its copy until node \d has stored`, `does not wait until node \d has stored`},
	"transaction": {"transaction.snapshotIsSerializable", []string{`shows decision: commit`, `shows voted yes: shard \d`},
		`locks \w+ to read it`, `from a snapshot without a lock`},
	"lsm": {"lsm.ackBeforeSync", []string{`shows memtable: k\d+ = `, `Request: write k\d+ ".*", padded to`},
		`calls fsync on its log, and then acknowledges`, `acknowledges writes? .* without fsync`},
	"outbox": {"outbox.deleteBeforeAck", []string{`bank 1 shows balance: \$\d+`, `Publish: credit \$\d to bank \d for transfer`},
		`keeps message \d+ in its outbox`, `deletes message \d+ from its outbox as it sends it`},
	"delivery guarantee=at-least-once": {"delivery.commitFirst", []string{`shows processed: \d`, `broker gives consumer 1 partition`},
		`commits the offset only after`, `commits the offset before`},
	"saga": {"saga.compLost", []string{`payment shows order \S+ holds \$\d`, `payment holds \$\d+ for order`, `Deliver: stock: hold 1 `},
		`, and logs that`, `, and keeps that only in memory`},
	"lock": {"lock.forgottenGrant", []string{`shows granted to: worker \d`, `resource shows written with: token \d`},
		`, and stores that on disk`, `, and keeps that only in memory`},
	"service": {"service.retryStorm", []string{`catalog 1 shows too late: `, `gateway 1 shows requests: [1-9]`},
		`retries page \d+ after try 1, from its budget`, `retries page \d+ after try 1, without a budget`},
}

// check takes the words of some runs without the mistake, and of some with it.
func (v vocabulary) check(t *testing.T, correct, mistaken string) {
	has := func(text, pattern string) bool { return regexp.MustCompile("(?m)" + pattern).MatchString(text) }
	for _, pattern := range append(v.always, v.right) {
		if !has(correct, pattern) {
			t.Errorf("the correct code never says %s", pattern)
		}
	}
	if has(correct, v.wrong) || !has(mistaken, v.wrong) {
		t.Errorf("want %s with %s, and only then", v.wrong, v.mistake)
	}
	if strings.Contains(correct+mistaken, "%!") {
		t.Error("a text has a wrong format")
	}
}
