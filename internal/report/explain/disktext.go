package explain

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/selection"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// How many calls of a disk or damaged files a line has, and how many bytes of their data.
const (
	maxDiskItems = 8
	dataWidth    = 100
)

// diskCalls describes consecutive disk events of a node: "writes 12 bytes to wal, syncs it".
func diskCalls(r *run, events []*sim.TraceEvent) string {
	var operations []*simdisk.Operation
	for _, e := range events {
		o := r.diskOperation(e)
		if o != nil && (o.Op != opkind.Read || steps.IsDiskFault(o)) {
			operations = joinReplacement(append(operations, o))
		}
	}
	teller := diskTeller{losses: make(map[*simdisk.Operation]selection.Loss)}
	if len(events) > 0 && isOfRestart(r, events[0]) {
		for _, o := range operations {
			if o.Destroyed > 0 {
				teller.losses[o] = lossOfNode(r, events[0], o)
			}
		}
	}
	return teller.calls(operations)
}

// isOfRestart reports whether a node causes an event while it starts again.
func isOfRestart(r *run, e *sim.TraceEvent) bool {
	return e.At > 0 && e.Cause != 0 && r.event(e.Cause).Kind == sim.BootEvent
}

// lossOfNode tells whether a call destroys data that a node has written in a handler, before an event of its restart.
func lossOfNode(r *run, restart *sim.TraceEvent, call *simdisk.Operation) selection.Loss {
	file := cmp.Or(call.To, call.File)
	for i := range r.events[:restart.ID-1] {
		e := &r.events[i]
		if e.Kind != sim.DiskEvent || e.Node != restart.Node || e.Cause == 0 || r.event(e.Cause).Kind == sim.BootEvent {
			continue
		}
		o := r.diskOperation(e)
		if steps.ChangesDisk(o) && cmp.Or(o.To, o.File) == file {
			return selection.LossOfWork
		}
	}
	return selection.LossOfSetUp
}

func (r *run) diskOperation(e *sim.TraceEvent) *simdisk.Operation {
	return record.Of(r.result.World).DiskOperation(e.ID)
}

// replacement is the operation that stands for all those of a storage.ReplaceFile.
const replacement opkind.ID = "replace"

// joinReplacement makes one operation of the last ones, if they are those of a successful storage.ReplaceFile.
func joinReplacement(operations []*simdisk.Operation) []*simdisk.Operation {
	const length = 5
	from := max(len(operations)-length, 0)
	temporary := operations[from].File
	name := strings.TrimSuffix(temporary, ".new")
	want := []simdisk.Operation{
		{Op: opkind.Create, File: temporary}, {Op: opkind.Write, File: temporary}, {Op: opkind.Sync, File: temporary},
		{Op: opkind.Rename, File: temporary, To: name}, {Op: opkind.Sync, File: simdisk.Root},
	}
	same := func(o *simdisk.Operation, w simdisk.Operation) bool {
		return o.Err == nil && o.Op == w.Op && o.File == w.File && o.To == w.To
	}
	if !slices.EqualFunc(operations[from:], want, same) {
		return operations
	}
	renaming := operations[len(operations)-2]
	return append(operations[:from], &simdisk.Operation{Op: replacement, File: name, Destroyed: renaming.Destroyed})
}

// crashText describes the event in which a node crashes, halts or is killed.
func crashText(r *run, e *sim.TraceEvent) string {
	text := r.name(e.Node) + " crashes"
	switch {
	case e.Name == string(faultkind.Kill):
		text = r.name(e.Node) + " is killed"
	case e.Kind == sim.HaltEvent:
		text = r.name(e.Node) + " halts: " + e.Detail
	}
	return text + new(diskTeller).damage(steps.DamageOf(r.result.World, e.ID))
}

// A diskTeller describes what happens to files. The zero value shows no data.
type diskTeller struct {
	focus   *selection.Focus
	damaged map[string]bool                       // files whose calls are the last to be left out
	losses  map[*simdisk.Operation]selection.Loss // the calls with which restarts destroy data
}

// A diskCall is a call, or several reads or writes of one file in a row.
type diskCall struct {
	simdisk.Operation
	times int
	loss  selection.Loss
}

// joinCalls leaves out what says nothing, and joins reads or writes that go on where the last has ended.
func (d *diskTeller) joinCalls(operations []*simdisk.Operation) (calls []*diskCall) {
	last := new(diskCall)
	for _, o := range operations {
		same := o.Op == last.Op && o.File == last.File
		switch {
		case steps.IsDamage(o), o.Op == opkind.Open && o.Err == nil, same && errors.Is(o.Err, io.EOF):
		case same && o.Err != nil && errors.Is(o.Err, last.Err): // after a short write, the caller tries the rest
		case last.Op == opkind.Open && o.To == last.File: // os.Rename looks at its target first
			last.Operation, last.loss = *o, d.losses[o]
		case same && last.Err == nil && o.Err == nil && len(o.Data) > 0 && o.Offset == last.Offset+last.Bytes:
			if len(last.Data) == last.Bytes {
				last.Data = append(last.Data, o.Data...)
			}
			last.Bytes += o.Bytes
			last.Destroyed += o.Destroyed
			last.loss = max(last.loss, d.losses[o])
			last.times++
		default:
			last = &diskCall{*o, 1, d.losses[o]}
			last.Data = slices.Clip(last.Data)
			calls = append(calls, last)
		}
	}
	return calls
}

// calls describes calls that follow each other. Of many, it has the last that matter, and counts the others in their places.
func (d *diskTeller) calls(operations []*simdisk.Operation) string {
	calls := d.joinCalls(operations)
	ranked := slices.Clone(calls)
	sorted.StableFunc(ranked, func(a, b *diskCall) int { return d.rank(a) - d.rank(b) })
	shown := ranked[max(len(ranked)-maxDiskItems, 0):]
	var parts []string
	skipped, previous := 0, ""
	for i, c := range calls {
		if !slices.Contains(shown, c) {
			skipped++
			if i+1 == len(calls) || slices.Contains(shown, calls[i+1]) {
				parts = append(parts, "("+prose.Count(skipped, "more call")+")")
				skipped, previous = 0, ""
			}
			continue
		}
		text := d.call(c, fileName(c.File, previous))
		if c.Op == opkind.Write && c.Err != nil && previous == c.File && calls[i-1].Op == opkind.Write {
			text = fmt.Sprintf("fails to write more (%v)", c.Err)
		}
		if c.loss > selection.LossOfSetUp {
			text += " (destroying " + prose.LargeCount(c.Destroyed, "byte") + ")"
		}
		parts = append(parts, text)
		previous = cmp.Or(c.To, c.File)
	}
	return strings.Join(parts, ", ")
}

func (d *diskTeller) rank(c *diskCall) (rank int) {
	for _, applies := range []bool{
		c.loss == selection.LossOfSubject,
		steps.IsDiskFault(&c.Operation),
		c.loss == selection.LossOfWork,
		d.focus != nil && d.focus.Mentions(c.Subject()+" "+string(c.Data)),
		d.damaged[c.File] || d.damaged[c.To],
		c.loss == selection.LossOfSetUp,
		c.Op != opkind.Read && c.Op != opkind.Open,
	} {
		rank *= 2 // each outweighs all that follow
		if applies {
			rank++
		}
	}
	return rank
}

// fileName names a file after another one, without repeating a long directory.
func fileName(file, previous string) string {
	const long = 16
	directory, name := path.Split(file)
	switch {
	case file == previous:
		return "it"
	case file == simdisk.Root:
		return "the directory"
	case name != "" && len(directory) > long && path.Dir(file) == path.Dir(previous):
		return "…/" + name
	}
	return file
}

func (d *diskTeller) call(c *diskCall, name string) string {
	switch {
	case c.Op == opkind.Open:
		return "finds no file " + c.File
	case errors.Is(c.Err, io.EOF):
		return "reads nothing from " + name
	case c.Err != nil:
		return fmt.Sprintf("fails to %s %s (%v)", c.Op, name, c.Err)
	case c.Exchanged:
		return "exchanges " + name + " with " + c.To
	}
	switch c.Op {
	case opkind.Read:
		return "reads " + d.data(&c.Operation) + " from " + name + d.offset(&c.Operation)
	case opkind.Write:
		text := "writes " + d.data(&c.Operation) + " to " + name + d.offset(&c.Operation)
		if c.times > 1 {
			text += " in " + prose.Count(c.times, "call")
		}
		return text
	case replacement:
		if name != "it" { // a name such as "state" would read as an ordinary word
			name = "the file " + name
		}
		return "writes " + name + " (atomic, synced)"
	case opkind.Truncate:
		return "truncates " + name + " to " + prose.LargeCount(c.Bytes, "byte")
	case opkind.Rename:
		return "renames " + name + " to " + fileName(c.To, c.File)
	case opkind.Ignore:
		return "has a sync of " + name + " ignored by the disk"
	case opkind.Rot:
		return "gets a flipped bit in " + name
	case opkind.Misdirect:
		return "has a write to " + name + " misplaced by the disk"
	case opkind.Evict:
		return "evicts pages of " + name + " whose sync has failed, and has their old data again"
	}
	return string(c.Op) + "s " + name
}

func (d *diskTeller) offset(o *simdisk.Operation) string {
	if d.focus == nil || o.Offset == 0 {
		return ""
	}
	return " at byte " + prose.Large(o.Offset)
}

// data returns what an operation has read or written, or only its size.
func (d *diskTeller) data(o *simdisk.Operation) string {
	if d.focus == nil || redact.IsAboutSecrets(path.Base(o.File)) {
		return prose.LargeCount(o.Bytes, "byte")
	}
	return dataText(d.focus, o.Data, o.Bytes, dataWidth)
}

// damage returns a further line for each file that a crash has damaged, and one for its directories.
func (d *diskTeller) damage(damage steps.Damage) string {
	var files, undone []string
	for _, file := range damage.Files {
		effects := slices.Concat(d.tornWrites(file.Torn), d.lostWrites(file.Lost))
		files = append(files, fmt.Sprintf("%s is left with %s: the crash %s",
			file.Name, prose.LargeCount(file.Size, "byte"), strings.Join(effects, ", and ")))
	}
	for _, o := range damage.Undone {
		undone = append(undone, o.Subject())
	}
	lines := append([]string{""}, firstItems(files)...)
	if len(undone) > 0 {
		lines = append(lines, "undone, because the directory was not synced: "+strings.Join(firstItems(undone), "; "))
	}
	return strings.Join(lines, "\n")
}

// tornWrites says what is left of each of the first torn writes of a file.
func (d *diskTeller) tornWrites(all []*simdisk.Operation) (effects []string) {
	const most = 3
	for _, o := range all[:min(len(all), most)] {
		effects = append(effects, d.tornWrite(o))
	}
	if len(all) > most {
		effects = append(effects, "may have torn "+prose.Count(len(all)-most, "more unsynced write"))
	}
	return effects
}

// tornWrite describes a write whose sectors have reached the disk one by one. It may be that all of them have, or none.
func (d *diskTeller) tornWrite(o *simdisk.Operation) string {
	zeros := prose.LargeCount(o.Zeros, "byte")
	if o.Undone == opkind.Truncate && o.Zeros > 0 {
		return "loses an unsynced truncation that has already zeroed " + zeros
	}
	if o.Undone == opkind.Truncate {
		return "loses an unsynced truncation"
	}
	write := "the unsynced write of " + d.unsyncedData(*o)
	switch {
	case len(o.Left) == 0 && o.Zeros > 0:
		return "loses " + write + " (in its place, the file has " + zeros + " of zeros)"
	case len(o.Left) == 0:
		return "loses " + write
	case o.Left[0] == simdisk.Span{From: 0, To: o.Bytes}:
		return "keeps all of " + write
	case o.Zeros > 0:
		return "keeps only " + partsOf(o) + " of " + write + " (of the rest, the file has " + zeros + " as zeros)"
	}
	return "keeps only " + partsOf(o) + " of " + write
}

// partsOf names the parts of a torn write that are left.
func partsOf(o *simdisk.Operation) string {
	const most = 3
	first := o.Left[0]
	switch {
	case len(o.Left) == 1 && first.From == 0:
		return "the first " + prose.LargeCount(first.To, "byte")
	case len(o.Left) == 1 && first.To == o.Bytes:
		return "the last " + prose.LargeCount(first.To-first.From, "byte")
	}
	var ranges []string
	for _, part := range o.Left[:min(len(o.Left), most)] {
		ranges = append(ranges, prose.Large(part.From)+" to "+prose.Large(part.To-1))
	}
	if len(o.Left) > most {
		ranges = append(ranges, prose.Count(len(o.Left)-most, "more part"))
	}
	return "bytes " + sketch.And(ranges)
}

// unsyncedData is data for a write that a crash has damaged.
func (d *diskTeller) unsyncedData(o simdisk.Operation) string {
	if d.focus != nil && o.Bytes > dataWidth/2 && !d.focus.Mentions(string(o.Data)) {
		o.Data = nil // the line of the write has it
	}
	return d.data(&o)
}

func (d *diskTeller) lostWrites(all []*simdisk.Operation) (effects []string) {
	var joined simdisk.Operation
	writes := 0
	for _, o := range all {
		if o.Undone == opkind.Truncate {
			effects = []string{"loses an unsynced truncation"}
			continue
		}
		writes++
		joined.File, joined.Bytes, joined.Data = o.File, joined.Bytes+o.Bytes, append(joined.Data, o.Data...)
	}
	switch {
	case writes == 1:
		effects = append(effects, "loses the unsynced write of "+d.unsyncedData(joined))
	case writes > 1:
		effects = append(effects, fmt.Sprintf("loses %d unsynced writes of %s", writes, d.unsyncedData(joined)))
	}
	return effects
}

// firstItems returns the first items, and counts the rest.
func firstItems(items []string) []string {
	if len(items) <= maxDiskItems {
		return items
	}
	return append(items[:maxDiskItems:maxDiskItems], fmt.Sprintf("and %d more", len(items)-maxDiskItems))
}
