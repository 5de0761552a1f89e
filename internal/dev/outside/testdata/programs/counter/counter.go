package counter

import (
	"fmt"
	"os"
)

var Edition = "plain"

var count int

// Add makes calls that must not look like synchronization.
func Add() {
	os.Stat(fmt.Sprint("/", Edition))
	count++
	os.Stat(fmt.Sprint("/", Edition))
}

func Fail(why string) {
	panic(why)
}
