package page

import (
	"regexp"
	"strings"
	"time"

	"seedbed.example/checkers"
)

// Viewer returns the document that shows one run, or compares it with others. Runs is a list of values whose JSON is
// the type Data of web/run.js.
func Viewer(title string, runs any) Document {
	return Document{Title: title, Body: `<div id="viewer"></div>`, Main: "main.js", Data: runs}
}

// A Heading says which run a page shows, and how it ended.
type Heading struct {
	Title     string `json:"title"`
	Scenario  string `json:"scenario"`
	Seed      string `json:"seed"` // numbers of JavaScript have only 53 bits; "" if no seed gives the run
	Verdict   string `json:"verdict"`
	Property  string `json:"property"`        // that is violated
	Headline  string `json:"headline"`        // what went wrong, or why the verdict is unknown, in one sentence
	Proof     string `json:"proof,omitempty"` // the further lines of that message
	Cause     string `json:"cause"`           // why, in one sentence, if that is known
	Violation string `json:"violation"`       // the full messages of the first violations
	Mistake   string `json:"mistake"`         // the planted mistake in words
}

// timeOfViolation begins the messages of the engine. The page shows it elsewhere.
var timeOfViolation = regexp.MustCompile(`^at [0-9][0-9.hmsµn]*: `)

// AddViolations sets the property, the headline and the messages.
func (h *Heading) AddViolations(violations []checkers.Violation) {
	if len(violations) == 0 {
		return
	}
	var messages []string
	for _, v := range violations[:min(len(violations), 2)] {
		messages = append(messages, v.Checker+": "+v.Message)
	}
	h.Violation = strings.Join(messages, "\n")
	v := violations[0]
	h.Property = v.Checker
	if v.Kind != "" && v.Kind != v.Checker {
		h.Property += ": " + v.Kind
	}
	h.Headline, _, _ = strings.Cut(v.Message, "\n")
	h.Headline = timeOfViolation.ReplaceAllString(h.Headline, "")
}

// A Lane is a server or a client.
type Lane struct {
	Name   string `json:"name"`
	Client bool   `json:"client"`
	Unused bool   `json:"unused,omitempty"` // a server that says so of itself, which the picture leaves out
	Drawn  bool   `json:"drawn,omitempty"`  // a server that draws its own card
}

// An Operation is a call of a client with its answer.
type Operation struct {
	Call     uint64 `json:"call"`   // ID of the event
	Return   uint64 `json:"return"` // 0 if there is none
	Text     string `json:"text"`
	Answer   string `json:"answer"`
	Wrong    bool   `json:"wrong"` // no order of the operations explains its answer
	Outcome  string `json:"outcome"`
	Evidence bool   `json:"evidence,omitempty"` // it is one of those that show the violation
}

// A Span is a period in which a node had a role, was down or paused, or a fault lasted.
type Span struct {
	Kind  string        `json:"kind"`
	Node  uint64        `json:"node"`
	Text  string        `json:"text"`
	Began time.Duration `json:"began"`
	Ended time.Duration `json:"ended"` // 0 without Last if it lasted until the end

	// The events with which a role or a time of being down begins and ends, since many steps can have the same time.
	First uint64 `json:"first,omitempty"`
	Last  uint64 `json:"last,omitempty"`
}

// A TextTable has each text of the events once, since most of them are repeated.
type TextTable struct {
	Texts   []string         `json:"texts"`
	indexes map[string]int64 // of Texts
}

// NewTextTable returns an empty table.
func NewTextTable() TextTable {
	return TextTable{Texts: []string{}, indexes: make(map[string]int64)}
}

// IndexOf returns the index of a text, which it adds if it is new.
func (t *TextTable) IndexOf(text string) int64 {
	i, ok := t.indexes[text]
	if !ok {
		i = int64(len(t.Texts))
		t.indexes[text] = i
		t.Texts = append(t.Texts, text)
	}
	return i
}
