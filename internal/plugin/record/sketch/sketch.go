// Package sketch records what reports and their pictures show beyond the events of a trace: the state of each server,
// and the links that are cut. It does so only in recorded runs, and nothing here is part of the hash of a run.
package sketch

import "fmt"

// A Sketch is the state of a server as something to look at, with the most important part first.
type Sketch struct{ Parts []Part }

// A Part is one line of a sketch, or an entry of the legend.
type Part struct {
	Kind    string `json:"kind"` // the name of the method that has added it, in lower case
	Text    string `json:"text"`
	Content string `json:"content,omitempty"` // the value of a field
	Cells   []Cell `json:"cells,omitempty"`
	Value   int    `json:"value,omitempty"`
	Most    int    `json:"most,omitempty"`
}

// A Cell is a small box, such as an entry of a log or a step of a saga.
type Cell struct {
	Text  string `json:"t,omitempty"` // a few characters
	Look  Look   `json:"l,omitempty"`
	Color uint64 `json:"c,omitempty"` // equal numbers get the same color
	Title string `json:"d,omitempty"` // what it stands for
}

// A Look says how far the thing that a cell stands for has come.
type Look string

// The looks of cells.
const (
	Solid  Look = ""       // it is final
	Open   Look = "open"   // it exists, but is not final
	Empty  Look = "empty"  // it is still to come
	Faded  Look = "faded"  // it was compacted
	Struck Look = "struck" // it was undone or refused
)

// MaxCells is how many cells a row should have at most. The size of a page then does not depend on that of a log.
const MaxCells = 8

// Role says what the server is, for the times at which it has no role in the trace.
func (s *Sketch) Role(name string) { s.add(Part{Kind: "role", Text: name}) }

// Text adds a line of text. Its parts are separated by commas.
func (s *Sketch) Text(format string, args ...any) {
	s.add(Part{Kind: "text", Text: fmt.Sprintf(format, args...)})
}

// Field adds a line with a name and its value. The picture marks a value that the last event of the server has changed.
func (s *Sketch) Field(name, format string, args ...any) {
	s.add(Part{Kind: "field", Text: name, Content: fmt.Sprintf(format, args...)})
}

// Row adds cells with a short label.
func (s *Sketch) Row(label string, cells ...Cell) {
	s.add(Part{Kind: "row", Text: label, Cells: cells})
}

// Log adds the last cells of a log, which ends at an index. The logs of different servers are aligned.
func (s *Sketch) Log(label string, last int, cells ...Cell) {
	s.add(Part{Kind: "log", Text: label, Value: last, Cells: cells})
}

// Gauge adds a quantity such as the length of a queue. If most is 0, the scale is its maximum in the run.
func (s *Sketch) Gauge(label string, value, most int) {
	s.add(Part{Kind: "gauge", Text: label, Value: value, Most: most})
}

// Legend says what cells like the sample mean.
func (s *Sketch) Legend(sample Cell, meaning string) {
	s.add(Part{Kind: "legend", Text: meaning, Cells: []Cell{sample}})
}

// Notation explains how the server's messages and notes write something.
func (s *Sketch) Notation(text string) { s.add(Part{Kind: "notation", Text: text}) }

func (s *Sketch) add(p Part) { s.Parts = append(s.Parts, p) }
