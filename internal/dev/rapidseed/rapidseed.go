// Package rapidseed gives rapid a fixed seed, so that no test of this repository passes or fails by chance. Each package
// whose tests use rapid imports it in a file rapidseed_test.go:
//
//	import _ "seedbed.example/internal/dev/rapidseed"
//
// The flag -rapid.seed and the variable RAPID_SEED still choose another seed, or with 0 a random one.
package rapidseed

import (
	"flag"
	"os"

	_ "pgregory.net/rapid" // which declares the flag
)

func init() {
	if _, ok := os.LookupEnv("RAPID_SEED"); ok {
		return
	}
	// With flag.Set the flag would count as given, and simtest would repeat it in each command that it prints.
	if err := flag.Lookup("rapid.seed").Value.Set("1"); err != nil {
		panic(err)
	}
}
