// Package maelstrom tests programs that speak the protocol of Maelstrom (https://github.com/jepsen-io/maelstrom): one
// JSON message on each line of their standard input and output. It has Maelstrom's workloads, services and partitions
// as one scenario, whose parameters are Maelstrom's flags.
//
// The nodes are named n0, n1 and so on. Client k of the history is ck, and c0 initializes the nodes.
package maelstrom
