package historyfile

import "time"

// A Literal is a value from outside a file, such as from a flag, spelled as the operations of a recording have it.
type Literal struct {
	Text     string   // of a sequence, as history.List formats it
	Nil      bool     // whether it is nil or null, which is no value
	Elements []string // not nil if it is a vector, list, set or array
}

// Doubts say why a verdict on a history may not be that on its file, because the reader has left something out.
// Each is "" if there is no such reason.
type Doubts struct {
	Holds, Violated string
}

// A RecordedFault is an event of Jepsen's nemesis in a history file.
type RecordedFault struct {
	Name  string        // such as "start-partition"
	Value string        // as the file has it, or ""
	At    time.Duration // 0 if it has no time
	After uint64        // how many calls and returns precede it
}
