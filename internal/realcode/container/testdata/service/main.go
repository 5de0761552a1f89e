package main

import (
	"log"
	"net"

	"example.com/library"
)

func main() {
	listener, err := net.Listen("tcp", ":80")
	if err != nil {
		log.Fatal(err)
	}
	for {
		conn, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		conn.Write([]byte(library.Bug))
		conn.Close()
	}
}
