package main

import (
	"fmt"
	"log"
	"os"
	"time"

	"seedbed.example/sim"
)

var version = "unset"

func main() {
	if len(os.Args) == 1 || os.Args[1] != "simulate" {
		fmt.Println("the real program runs")
		return
	}
	w := sim.NewWorld(sim.Options{})
	year := 0
	w.Machine("server", func() { year = time.Now().Year() })
	if !w.RunFor(time.Second) {
		log.Fatal(w.Violations())
	}
	w.Close()
	fmt.Println("year", year, "version", version, "arguments", os.Args[2:])
}
