// Package counter is a server that counts its requests in a file. It runs as a machine and as a program.
package counter

import (
	"log"
	"net"
	"os"
)

// Main answers each byte that it receives with the new count.
func Main() {
	listener, err := net.Listen("tcp", ":80")
	check(err)
	for {
		conn, err := listener.Accept()
		check(err)
		if _, err := conn.Read(make([]byte, 1)); err == nil {
			conn.Write([]byte{increment()})
		}
		conn.Close()
	}
}

// increment has a bug: it truncates the file, so a crash at one moment loses the count.
func increment() byte {
	file, err := os.OpenFile("/count", os.O_RDWR|os.O_CREATE, 0o644)
	check(err)
	defer file.Close()
	count := make([]byte, 1)
	file.Read(count)
	count[0]++
	check(file.Truncate(0))
	check(file.Sync())
	_, err = file.WriteAt(count, 0)
	check(err)
	check(file.Sync())
	return count[0]
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
