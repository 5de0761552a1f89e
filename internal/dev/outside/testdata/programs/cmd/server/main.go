package main

import (
	"fmt"
	"os"
	"time"

	"example.test/programs/counter"
)

var version = "unnamed"

func main() {
	fmt.Println("version", version, counter.Edition)
	switch os.Args[1] {
	case "race":
		go counter.Add()
		go counter.Add()
	case "panic":
		counter.Add()
		time.Sleep(time.Second) // a panic at the very start would be a mistake in the set-up
		counter.Fail("on purpose")
	default:
		counter.Add()
	}
	time.Sleep(time.Hour)
}
