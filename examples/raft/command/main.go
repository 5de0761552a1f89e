// This program is the command seedbed for Raft alone. The example raft builds and runs it when it gets arguments.
//
//	go run ./examples/raft hunt raft --mistake raft.staleLeaderRead
package main

import (
	"seedbed.example/cli"
	"seedbed.example/scenarios/builtin"
)

func main() { cli.Main(builtin.Raft()) }
