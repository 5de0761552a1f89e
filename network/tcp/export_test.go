package tcp

// Kernel has the methods that only the simulated kernel calls.
var Kernel kernel
