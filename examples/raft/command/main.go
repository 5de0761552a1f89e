// This program is the command seedbed for Raft alone.
//
//	go run ./examples/raft/command hunt raft --mistake raft.staleLeaderRead
package main

import (
	"seedbed.example/cli"
	"seedbed.example/scenarios/builtin"
)

func main() { cli.Main(builtin.Raft()) }
