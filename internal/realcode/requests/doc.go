// Package requests finds the requests in the TCP connections of a recorded run: HTTP/1.1, HTTP/2, gRPC, net/rpc and the
// protocol of Redis, also under TLS. It adds them to the trace, and to the [traffic.Log] that reports read.
//
// It sees what programs write to their sockets and how much of it their peers read, and no segments. So it need not care
// about losses, duplicates or order, and a message has arrived only if a program has got it.
//
// The decoders run while the package variables of a machine are in place, and must not change the run. So they use no
// package that keeps state in its variables, as regexp does.
package requests
