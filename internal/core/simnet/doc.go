// Package simnet simulates the network between endpoints, as package network describes it.
//
// [Network.Transmit] decides what happens to a message when it is sent. When the message is due, [Network.Arrives] reports
// whether its link is cut at that time.
package simnet
