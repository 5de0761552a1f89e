// Server does nothing. The clients of its tests are what fails.
package main

import "time"

func main() { time.Sleep(time.Hour) }
