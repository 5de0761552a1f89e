// Server is the server of package floor as a program.
package main

import "seedbed.example/internal/dev/floor"

func main() { floor.Main() }
