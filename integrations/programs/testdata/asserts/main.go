// Asserts asserts that its record is saved. With the argument "bug" that also fails without an error of the disk.
package main

import (
	"os"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
)

func check(ok bool, err error) { assert.Always(ok, "the record is saved", map[string]any{"err": err}) }

func main() {
	file, _ := os.Create("/data")
	for range 3 {
		file.WriteString("x")
		err := file.Sync()
		check(err == nil, err)
	}
	time.Sleep(2 * time.Second)
	check(os.Args[1] != "bug", nil)
	time.Sleep(time.Hour)
}
