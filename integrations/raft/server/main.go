// Server is one server of the key-value store, as a binary.
package main

import "seedbed.example/integrations/raft"

func main() { raft.Main() }
