package page

import "time"

// historyData is what the scripts of a page know about a history. They take it for a run that has only clients, so it has all
// fields that the type Data of web/run.js requires. Those of the type []absent stay empty.
type historyData struct {
	Heading
	Parts    []absent `json:"parts"`
	Frames   []absent `json:"frames"`
	Cuts     []absent `json:"cuts"`
	Recorded string   `json:"recorded,omitempty"` // what was checked
	Needs    struct {
		Heading string `json:"heading"` // "", since no fault of a history can be tested
	} `json:"needs"`
	End   time.Duration `json:"end"`
	Lanes []Lane        `json:"lanes"` // by ID, from 1
	TextTable
	Events     [][]int64   `json:"events"` // at, kind, node, peer, cause, name, detail, effect; the texts are indexes
	Story      []uint64    `json:"story"`  // IDs of the events that matter
	Lines      []line      `json:"lines"`
	Spans      []Span      `json:"spans"`
	Operations []Operation `json:"operations"`
	Statuses   []absent    `json:"statuses"`
	Plan       []absent    `json:"plan"`
	Orders     string      `json:"orders"` // the page of the operations' orders, "" if there is none
	Sections   []absent    `json:"sections"`

	faults []line // the actions of its nemesis
}

// absent is the element of the lists that only a simulation fills.
type absent struct{}

// A line is a step of the explanation. Its type in the scripts is Line, in web/run.js.
type line struct {
	At        time.Duration `json:"at"`
	Text      string        `json:"text"`
	Event     uint64        `json:"event,omitempty"`
	Violation bool          `json:"violation,omitempty"`
}

// The kinds of the events of a history. The scripts know them by the names that they have in the trace of a run.
const (
	invokeEvent = "invoke"
	returnEvent = "return"
	faultEvent  = "fault"
)

// faultSpan is the kind of the [Span] of a fault.
const faultSpan = "fault"

func newHistoryData(h Heading) *historyData {
	return &historyData{ // the scripts want [] and not null
		Heading: h, Parts: []absent{}, Frames: []absent{}, Cuts: []absent{}, Lanes: []Lane{}, TextTable: NewTextTable(),
		Events: [][]int64{}, Story: []uint64{}, Lines: []line{}, Spans: []Span{}, Operations: []Operation{},
		Statuses: []absent{}, Plan: []absent{},
	}
}
