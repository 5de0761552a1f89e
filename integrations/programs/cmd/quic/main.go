// Command quic is a server that sends each stream back. With -to it is a client of one, between its standard input
// and output.
package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"flag"
	"io"
	"log"
	"math/big"
	"os"
	"time"

	"github.com/quic-go/quic-go"
)

var protocols = []string{"echo"}

func main() {
	to := flag.String("to", "", "the address of a server")
	flag.Parse()
	if *to == "" {
		log.Fatal(serve())
	}
	if err := send(*to); err != nil {
		log.Fatal(err)
	}
}

func serve() error {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return err
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return err
	}
	certificates := []tls.Certificate{{Certificate: [][]byte{signed}, PrivateKey: private}}
	listener, err := quic.ListenAddr(":4242", &tls.Config{NextProtos: protocols, Certificates: certificates}, nil)
	if err != nil {
		return err
	}
	for {
		conn, err := listener.Accept(context.Background())
		if err != nil {
			return err
		}
		go echo(conn)
	}
}

func echo(conn *quic.Conn) {
	stream, err := conn.AcceptStream(context.Background())
	if err != nil {
		return
	}
	if _, err := io.Copy(stream, stream); err == nil {
		stream.Close()
	}
}

func send(address string) error {
	deadline := time.Now().Add(time.Second)
	ctx, cancel := context.WithDeadline(context.Background(), deadline)
	defer cancel()
	conn, err := quic.DialAddr(ctx, address, &tls.Config{NextProtos: protocols, InsecureSkipVerify: true}, nil)
	if err != nil {
		return err
	}
	defer conn.CloseWithError(0, "")
	stream, err := conn.OpenStreamSync(ctx)
	if err != nil {
		return err
	}
	if err := stream.SetDeadline(deadline); err != nil {
		return err
	}
	go func() {
		if _, err := io.Copy(stream, os.Stdin); err == nil {
			stream.Close()
		}
	}()
	_, err = io.Copy(os.Stdout, stream)
	return err
}
