// Command is the analyzer of seedbed vet for the flag -vettool of go vet, without the rest of the command seedbed. A test
// builds it when two runs of a seed differ.
package main

import "seedbed.example/internal/search/vet"

func main() { vet.ServeGo() }
