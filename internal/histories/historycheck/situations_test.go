package historycheck

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/internal/histories/historyfile"
)

// A situation is a small history with the verdicts of Seedbed and of the project whose check it is. The file
// testdata/README.md describes the notation.
type situation struct {
	source, title string
	model         []string // its name, or "-", and then its settings
	want, kind    string
	theirs, why   string // why is "" if the verdicts agree
	edn           string

	calls map[string][2]string // the function and the value of the last call of each process
}

func readSituations(t *testing.T, path string) (all []*situation) {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		header, isHeader := strings.CutPrefix(line, "== ")
		difference, isDifference := strings.CutPrefix(line, "theirs ")
		fields := strings.Split(header, " | ")
		switch {
		case line == "" || line[0] == '#':
		case isHeader && len(fields) == 4:
			s := &situation{source: fields[0], model: strings.Fields(fields[1]), title: fields[3]}
			s.calls = make(map[string][2]string)
			s.want, s.kind, _ = strings.Cut(fields[2], ": ")
			s.theirs = s.want
			all = append(all, s)
		case isHeader || len(all) == 0:
			t.Fatalf("%s: %q: want == SOURCE | MODEL | VERDICT | TITLE", path, line)
		case isDifference:
			s := all[len(all)-1]
			s.theirs, s.why, _ = strings.Cut(difference, ": ")
		default:
			all[len(all)-1].addEvents(line)
		}
	}
	return all
}

// addEvents adds a call, a return, or both.
func (s *situation) addEvents(line string) {
	line, extra, _ := strings.Cut(line, " ; ")
	call, end, returns := strings.Cut(line, " -> ")
	process, call, calls := strings.Cut(call, " ")
	const event = "{:process %s, :type :%s, :f :%s, :value %s, %s}\n"
	if calls {
		f, value, _ := strings.Cut(call, " ")
		s.calls[process] = [2]string{f, value}
		s.edn += fmt.Sprintf(event, process, "invoke", f, value, extra)
	}
	if returns {
		typ, value, hasValue := strings.Cut(end, " ")
		if !hasValue {
			value = s.calls[process][1]
		}
		s.edn += fmt.Sprintf(event, process, typ, s.calls[process][0], value, extra)
	}
}

// judge takes the steps of the command check.
func (s *situation) judge(t *testing.T) (Judgement, error) {
	settings := Settings{Model: strings.Trim(s.model[0], "-"), Level: isolation.StrictSerializable}
	for _, flag := range s.model[1:] {
		name, value, _ := strings.Cut(flag, "=")
		switch name {
		case "--linearizable":
			settings.Linearizable = true
		case "--allow-negative-balances":
			settings.NegativeBalances = true
		case "--accounts":
			settings.Accounts = []string{value}
		case "--total-amount":
			total, _ := strconv.ParseInt(value, 10, 64)
			settings.Total = &total
		default:
			t.Fatalf("unknown flag %s", flag)
		}
	}
	r, err := historyfile.DecodeAs(strings.NewReader(s.edn), historyfile.JepsenEDN, settings.Model)
	if err != nil {
		return Judgement{}, err
	}
	if settings.Model == "" {
		settings.Model = r.Model
	}
	q, err := Ask(r, settings)
	if err != nil {
		return Judgement{}, err
	}
	return Recording(t.Context(), r, q, 0)
}

func TestSituationsOfJepsenAndMaelstrom(t *testing.T) {
	manual, err := os.ReadFile("../../../checkers/DIFFERENCES.md")
	if err != nil {
		t.Fatal(err)
	}
	sources := []string{"jepsen tests", "jepsen source", "maelstrom tests", "maelstrom source"}
	count, agreeing := make(map[string]int), make(map[string]int)
	files, _ := filepath.Glob("testdata/*.txt")
	for _, file := range files {
		for _, s := range readSituations(t, file) {
			j, err := s.judge(t)
			got := string(j.Verdict)
			if err != nil {
				got = "error"
			}
			ofKind := func(v checkers.Violation) bool { return v.Kind == s.kind }
			if got != s.want || got == "violated" && !slices.ContainsFunc(j.Violations, ofKind) {
				t.Errorf("%s: got %s, want %s %s\n%v %s %v\n%s", s.title, got, s.want, s.kind,
					err, j.Summary, j.Violations, s.edn)
			}
			if !slices.Contains(sources, s.source) || (s.theirs == s.want) != (s.why == "") {
				t.Errorf("%s: want one of the sources %q, and a reason only for another verdict", s.title, sources)
			}
			if !strings.Contains(string(manual), "| "+s.why) {
				t.Errorf("%s: the table of differences in checkers/DIFFERENCES.md has no row %q", s.title, s.why)
			}
			count[s.source]++
			if got == s.theirs {
				agreeing[s.source]++
			} else {
				t.Logf("%s, %s: %s, and there %s: %s", s.source, s.title, got, s.theirs, s.why)
			}
		}
	}
	for _, source := range sources {
		t.Logf("%s: %d situations, of which %d agree", source, count[source], agreeing[source])
		if count[source] == 0 {
			t.Errorf("there are no situations from the %s", source)
		}
	}
}
