// Package plainpostgres runs an ordinary PostgreSQL server on the loopback interface, with which tests and benchmarks
// compare the simulated one. It needs Linux.
package plainpostgres
