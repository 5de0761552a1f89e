package friend

// CoreAmong is set by package faults. It is like Injector.Core, but draws only from some nodes. Its arguments are a
// *faults.Injector, a choice.Source and a []sim.NodeID, which is also the type of its result.
var CoreAmong func(injector, source, nodes any, size int) any

// Sent returns one entry of what a *network.Network returns from Sent, without counting the others.
var Sent func(network any, kind string, from []int) uint64
