package friend

// ParseLiteral is set by package history. It reads a value that is written as in a file of a history.Format. Strings
// need their quotes only in EDN and in Jepsen's logs.
var ParseLiteral func(format, text string) (Literal, error)

// A Literal is a value from outside a file, such as from a flag, spelled as the operations of a recording have it.
type Literal struct {
	Text     string   // of a sequence, as history.List formats it
	Nil      bool     // whether it is nil or null, which is no value
	Elements []string // not nil if it is a vector, list, set or array
}

// DoubtsOf is set by package history. Its argument is a *history.Recording.
var DoubtsOf func(recording any) Doubts

// Doubts say why a verdict on a history may not be that on its file, because the reader has left something out.
// Each is "" if there is no such reason.
type Doubts struct {
	Holds, Violated string
}
