// Command server waits for an hour, and says how it was built.
package main

import (
	"fmt"
	"runtime/debug"
	"time"

	_ "github.com/spf13/cobra"
)

func main() {
	<-time.After(time.Hour) // before Go 1.23, timers have other channels
	var addresses []*int
	for i := 0; i < 2; i++ {
		addresses = append(addresses, &i)
	}
	fmt.Println("shared loop variable:", addresses[0] == addresses[1])
	fmt.Println(debug.ReadBuildInfo())
}
