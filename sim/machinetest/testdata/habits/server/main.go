// Server is package habits as a program.
package main

import "seedbed.example/sim/machinetest/testdata/habits"

func main() { habits.Main() }
