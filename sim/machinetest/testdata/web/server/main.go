// Server is package web as a program.
package main

import "seedbed.example/sim/machinetest/testdata/web"

func main() { web.Main() }
