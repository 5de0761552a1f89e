// The command runs a server of package service.
package main

import (
	"os"

	"seedbed.example/simtest/crossingtest/testdata/service"
)

func main() { service.Main(os.Args[1:]) }
