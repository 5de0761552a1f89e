package explain

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/vfs"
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
	var operations []*vfs.Operation
	for _, e := range events {
		o := friend.Of(r.result.World).DiskOperation(e.ID)
		if o != nil && (o.Op != "read" || steps.IsDiskFault(o)) {
			operations = joinReplacement(append(operations, o))
		}
	}
	return new(diskTeller).calls(operations)
}

// joinReplacement makes one operation of the last ones, if they are those of a successful storage.ReplaceFile.
func joinReplacement(operations []*vfs.Operation) []*vfs.Operation {
	const length = 5
	from := max(len(operations)-length, 0)
	temporary := operations[from].File
	name := strings.TrimSuffix(temporary, ".new")
	want := []vfs.Operation{
		{Op: "create", File: temporary}, {Op: "write", File: temporary}, {Op: "sync", File: temporary},
		{Op: "rename", File: temporary, To: name}, {Op: "sync", File: vfs.Root},
	}
	same := func(o *vfs.Operation, w vfs.Operation) bool {
		return o.Err == nil && o.Op == w.Op && o.File == w.File && o.To == w.To
	}
	if !slices.EqualFunc(operations[from:], want, same) {
		return operations
	}
	return append(operations[:from], &vfs.Operation{Op: "durably replace", File: name})
}

// crashText describes the event in which a node crashes, halts or is killed.
func crashText(r *run, e *sim.TraceEvent) string {
	text := r.name(e.Node) + " crashes"
	switch {
	case e.Name == "kill":
		text = r.name(e.Node) + " is killed"
	case e.Kind == sim.HaltEvent:
		text = r.name(e.Node) + " halts: " + e.Detail
	}
	return text + new(diskTeller).damage(steps.DamageOf(r.result.World, e.ID))
}

// A diskTeller describes what happens to files. The zero value shows no data.
type diskTeller struct {
	cutter  *selection.Cutter
	damaged map[string]bool // files whose calls are the last to be left out
}

// A diskCall is a call, or several reads or writes of one file in a row.
type diskCall struct {
	vfs.Operation
	times int
}

// joinCalls leaves out what says nothing, and joins reads or writes that go on where the last has ended.
func joinCalls(operations []*vfs.Operation) (calls []*diskCall) {
	last := new(diskCall)
	for _, o := range operations {
		same := o.Op == last.Op && o.File == last.File
		switch {
		case steps.IsDamage(o), o.Op == "open" && o.Err == nil, same && errors.Is(o.Err, io.EOF):
		case same && o.Err != nil && errors.Is(o.Err, last.Err): // after a short write, the caller tries the rest
		case last.Op == "open" && o.To == last.File: // os.Rename looks at its target first
			last.Operation = *o
		case same && last.Err == nil && o.Err == nil && len(o.Data) > 0 && o.Offset == last.Offset+last.Bytes:
			if len(last.Data) == last.Bytes {
				last.Data = append(last.Data, o.Data...)
			}
			last.Bytes += o.Bytes
			last.times++
		default:
			last = &diskCall{*o, 1}
			last.Data = slices.Clip(last.Data)
			calls = append(calls, last)
		}
	}
	return calls
}

// calls describes calls that follow each other. Of many, it has the last that matter, and counts the others in their places.
func (d *diskTeller) calls(operations []*vfs.Operation) string {
	calls := joinCalls(operations)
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
		if c.Op == "write" && c.Err != nil && previous == c.File && calls[i-1].Op == "write" {
			text = fmt.Sprintf("fails to write more (%v)", c.Err)
		}
		parts = append(parts, text)
		previous = cmp.Or(c.To, c.File)
	}
	return strings.Join(parts, ", ")
}

func (d *diskTeller) rank(c *diskCall) (rank int) {
	for _, applies := range []bool{
		steps.IsDiskFault(&c.Operation),
		d.cutter != nil && d.cutter.Focus.Mentions(c.Subject()+" "+string(c.Data)),
		d.damaged[c.File] || d.damaged[c.To],
		c.Op != "read" && c.Op != "open",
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
	case file == vfs.Root:
		return "the directory"
	case name != "" && len(directory) > long && path.Dir(file) == path.Dir(previous):
		return "…/" + name
	}
	return file
}

func (d *diskTeller) call(c *diskCall, name string) string {
	switch {
	case c.Op == "open":
		return "finds no file " + c.File
	case errors.Is(c.Err, io.EOF):
		return "reads nothing from " + name
	case c.Err != nil:
		return fmt.Sprintf("fails to %s %s (%v)", c.Op, name, c.Err)
	case c.Exchanged:
		return "exchanges " + name + " with " + c.To
	}
	switch c.Op {
	case "read":
		return "reads " + d.data(&c.Operation) + " from " + name + d.offset(&c.Operation)
	case "write":
		text := "writes " + d.data(&c.Operation) + " to " + name + d.offset(&c.Operation)
		if c.times > 1 {
			text += " in " + prose.Count(c.times, "call")
		}
		return text
	case "truncate":
		return "truncates " + name + " to " + prose.LargeCount(c.Bytes, "byte")
	case "rename":
		return "renames " + name + " to " + fileName(c.To, c.File)
	case "ignore":
		return "has a sync of " + name + " ignored by the disk"
	case "rot":
		return "gets a flipped bit in " + name
	case "misdirect":
		return "has a write to " + name + " misplaced by the disk"
	case "evict":
		return "evicts pages of " + name + " whose sync has failed, and has their old data again"
	}
	return c.Op + "s " + name
}

func (d *diskTeller) offset(o *vfs.Operation) string {
	if d.cutter == nil || o.Offset == 0 {
		return ""
	}
	return " at byte " + prose.Large(o.Offset)
}

// data returns what an operation has read or written, or only its size.
func (d *diskTeller) data(o *vfs.Operation) string {
	if d.cutter == nil || redact.IsAboutSecrets(path.Base(o.File)) {
		return prose.LargeCount(o.Bytes, "byte")
	}
	return dataText(d.cutter, o.Data, o.Bytes, dataWidth)
}

// damage returns a further line for each file that a crash has damaged, and one for its directories.
func (d *diskTeller) damage(damage steps.Damage) string {
	var files, undone []string
	for _, file := range damage.Files {
		effects := slices.Concat(d.damagedWrites("tears", file.Torn), d.damagedWrites("loses", file.Lost))
		files = append(files, fmt.Sprintf("%s is left with %s: the crash %s",
			file.Name, prose.LargeCount(file.Size, "byte"), strings.Join(effects, ", and ")))
	}
	for _, o := range damage.Undone {
		undone = append(undone, o.Subject())
	}
	lines := append([]string{""}, d.firstItems(files)...)
	if len(undone) > 0 {
		lines = append(lines, "undone, because the directory was not synced: "+strings.Join(d.firstItems(undone), "; "))
	}
	return strings.Join(lines, "\n")
}

func (d *diskTeller) damagedWrites(verb string, all []*vfs.Operation) (effects []string) {
	var joined vfs.Operation
	writes := 0
	for _, o := range all {
		if o.Undone == "truncate" {
			effects = []string{verb + " an unsynced truncation"}
			continue
		}
		writes++
		joined.File, joined.Bytes, joined.Data = o.File, joined.Bytes+o.Bytes, append(joined.Data, o.Data...)
	}
	if d.cutter != nil && joined.Bytes > dataWidth/2 && !d.cutter.Focus.Mentions(string(joined.Data)) {
		joined.Data = nil // the line of the write has it
	}
	switch {
	case writes == 1:
		effects = append(effects, verb+" the unsynced write of "+d.data(&joined))
	case writes > 1:
		effects = append(effects, fmt.Sprintf("%s %d unsynced writes of %s", verb, writes, d.data(&joined)))
	}
	return effects
}

// firstItems returns the first items and those that the violation is about, and counts the rest.
func (d *diskTeller) firstItems(items []string) (shown []string) {
	for _, item := range items {
		if len(shown) < maxDiskItems || len(shown) < 2*maxDiskItems && d.cutter != nil && d.cutter.Focus.Mentions(item) {
			shown = append(shown, item)
		}
	}
	if len(shown) < len(items) {
		shown = append(shown, fmt.Sprintf("and %d more", len(items)-len(shown)))
	}
	return shown
}
