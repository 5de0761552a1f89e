package web

import "seedbed.example/sim"

func API(w *sim.World, host string, handler any) {}
