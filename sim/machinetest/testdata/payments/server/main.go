// Server runs package payments as a program.
package main

import "seedbed.example/sim/machinetest/testdata/payments"

func main() { payments.Main() }
