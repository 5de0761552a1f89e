// Package tcp implements the Transmission Control Protocol (RFC 9293) for simulated machines.
//
// A [Stack] is the TCP of one boot of a machine. It carries streams of bytes over a network that may
// delay, lose, duplicate and reorder segments. Nothing in it blocks: [Conn.Read] and [Conn.Write] do
// what can be done at once, and Changed is called when more can be done.
//
// A stack reads no clock, starts no goroutine and draws no random number of its own. All that it
// needs comes from its [Host], so the same events always lead to the same segments.
//
// Where the RFC leaves a choice, the stack does what Linux does. Differences: sequence numbers have
// 64 bits and never wrap, a segment may have up to 64 KB of data, and there is no congestion control.
package tcp
