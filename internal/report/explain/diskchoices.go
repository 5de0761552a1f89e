package explain

import (
	"fmt"
	"strings"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A diskChoice decides whether, or how, a fault of a disk strikes one call.
type diskChoice struct {
	kind   faultkind.ID // of that fault
	effect string       // of an answer that is not benign, in words that the name of a file can follow
}

// diskChoices has them by their domains.
var diskChoices = map[string]diskChoice{
	"disk read failure":       {faultkind.ReadError, "a failed read of"},
	"disk write failure":      {faultkind.WriteError, "a failed write to"},
	"disk metadata failure":   {faultkind.WriteError, "a failure to create, truncate, rename or remove"},
	"disk ignored sync":       {faultkind.SyncIgnored, "an ignored sync of"},
	"disk bit rot":            {faultkind.BitRot, "a flipped bit in"},
	"disk rotten bit":         {faultkind.BitRot, "the position of a flipped bit in"},
	"disk unreadable sector":  {faultkind.Unreadable, "an unreadable sector in"},
	"disk misdirected write":  {faultkind.Misdirect, "a misdirected write to"},
	"disk misdirected sector": {faultkind.Misdirect, "the position of a misdirected write in"},

	// Whether a sync fails, and what then becomes of its pages.
	"disk sync failure":      {faultkind.SyncFailure, "a failed sync of"},
	"disk failed pages":      {faultkind.SyncFailure, "the pages that a failed sync still writes to"},
	"disk failed size":       {faultkind.SyncFailure, "the size that a failed sync still gives to"},
	"disk failed truncation": {faultkind.SyncFailure, "the old bytes that a failed sync leaves at the end of"},
	"disk rewritten page":    {faultkind.SyncFailure, "the rewriting, after a failed sync, of the last page of"},
	"disk unreadable page":   {faultkind.SyncFailure, "a page that a failed sync leaves unreadable in"},
	"disk eviction":          {faultkind.SyncFailure, "the eviction from the cache, after a failed sync, of pages of"},
	"disk ignored advice":    {faultkind.SyncFailure, "a page that stays in the cache after a failed sync of"},
}

// name returns words for the effect of a choice. Its index tells it from others of the same file.
func (c diskChoice) name(w *engine.World, key choice.Key) string {
	node, file := fileOf(w, key)
	if node == 0 {
		return fmt.Sprintf("%s %s (choice #%d)", c.effect, file, key.Index)
	}
	return fmt.Sprintf("%s “%s” on %s (choice #%d)", c.effect, file, w.Name(node), key.Index)
}

// fileOf splits the subject of a choice of a disk, which is the name of a node, a space and the name of a file. Both names
// may have spaces, so the longest name of a server that fits is taken. If none does, node is 0.
func fileOf(w *engine.World, key choice.Key) (node sim.NodeID, file string) {
	file = key.Subject
	for _, server := range w.Servers() {
		rest, fits := strings.CutPrefix(key.Subject, w.Name(server)+" ")
		if fits && len(rest) < len(file) {
			node, file = server, rest
		}
	}
	return node, file
}
