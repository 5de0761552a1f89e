package engine

// A Message is what nodes send each other: a value of any type.
type Message = any

// A Node is a server written as a state machine. Package sim starts it: see [World.AddNode].
type Node interface {
	Receive(from NodeID, m Message)
}
