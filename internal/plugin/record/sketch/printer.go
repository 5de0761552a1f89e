package sketch

import "maps"

// A Printer writes the values of one report. It shortens long ones by their structure: it leaves out fields that are empty or
// constant, abridges what it has printed before, and keeps those elements of a large collection that differ from others.
//
// For that it must know all values beforehand. So a report is written once before [Printer.Begin], and then again in
// the order in which it is read. The zero Printer knows nothing and remembers nothing: the same value always gets the same
// text from it.
type Printer struct {
	census   *census // nil in the zero Printer
	learning bool
	terse    bool
	shown    map[*class]int // the lengths of the texts that the reader has seen
	used     Notations
}

// Notations says which ways to shorten a printer has used, so that a legend can explain them.
type Notations struct {
	Zeros   bool // it has left out fields that are zero
	Repeats bool // it has abridged what it had printed before
	Paths   bool // it has left out the beginning of a path
}

// NewPrinter returns a printer that only learns the values, and returns no useful texts yet.
func NewPrinter() *Printer { return &Printer{census: newCensus(), learning: true} }

// Begin ends the learning, and begins a report. A terse one abridges even short values when they are repeated.
func (p *Printer) Begin(terse bool) {
	p.learning, p.terse = false, terse
	p.shown, p.used = make(map[*class]int), Notations{}
}

// InFull calls write, whose values are printed as if they were the first of the report.
func (p *Printer) InFull(write func()) {
	earlier := p.shown
	p.shown = make(map[*class]int)
	write()
	maps.Copy(p.shown, earlier)
}

// Used returns the notations in the texts so far.
func (p *Printer) Used() Notations { return p.used }

// Text returns a value, or "" for nil.
func (p *Printer) Text(v *Value) string { return p.within(v, maxText) }

// Message is like Text, but a message keeps its own short fields even if it was printed before.
func (p *Printer) Message(v *Value) string { return p.print(v, maxText, asMessage) }

// Change returns the old and the new value. The old one needs little room, since it was printed when it was new.
func (p *Printer) Change(c Change) (before, after string) {
	return p.print(c.Old, maxText/4, asFormer), p.Text(c.New)
}

// Recall returns a message that the reader has just seen.
func (p *Printer) Recall(v *Value) string {
	if !p.terse || v == nil || v.kind != structKind || p.shown[p.census.classOf(v)] <= terseLength {
		return p.Message(v)
	}
	p.used.Repeats = true
	return v.text + "{…}"
}

// The lengths above which a value that was printed before is abridged.
const (
	terseLength   = 44
	relaxedLength = 160
)

func (p *Printer) repeatLength() int {
	if p.terse {
		return terseLength
	}
	return relaxedLength
}

func (p *Printer) within(v *Value, room int) string { return p.print(v, room, asValue) }

// A limit says how much of a value is printed. Its zero fields set no limit.
type limit struct {
	elements int // of each collection
	fields   int // of each struct
	depth    int
	slack    int // how many times its room the text may take besides
}

// limits are tried in this order. Elements go first, and a struct may take much more room before it loses a field.
var limits = []limit{
	{}, {elements: 12}, {elements: 6}, {elements: 3}, {elements: 2}, {elements: 2, slack: 1}, {elements: 1, slack: 2},
	{elements: 1, fields: 16, depth: 4, slack: 2}, {elements: 1, fields: 12, depth: 2, slack: 2},
	{elements: 1, fields: 12, depth: 1, slack: 1 << 10},
}

// A role says where a value stands in a report.
type role uint8

const (
	asValue role = iota
	asMessage
	asFormer // it may lack parts that the reader has never seen, so later values don't refer to it
)

// print returns a value within the first limit that lets it fit.
func (p *Printer) print(v *Value, room int, role role) string {
	if v == nil {
		return ""
	}
	if p.learning {
		p.census.classOf(v)
		return "?"
	}
	if p.census == nil && v.size > shortValue { // the value is all that there is to know
		alone := &Printer{census: newCensus()}
		alone.census.alone = true
		alone.census.classOf(v)
		p = alone
	}
	var d *draft
	for _, l := range limits {
		d = &draft{Printer: p, limit: l, room: room, isMessage: role == asMessage, used: p.used}
		if p.census != nil {
			d.shown = make(map[*class]int)
		}
		d.value(v, 0)
		if !d.isTooLong() {
			break
		}
	}
	p.used = d.used
	if p.shown != nil && role != asFormer {
		maps.Copy(p.shown, d.shown)
	}
	return string(d.text)
}
