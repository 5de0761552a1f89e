// Package payments is an API that charges an order each time it is asked to. It knows nothing of Seedbed.
package payments

import (
	"compress/gzip"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"math/big"
	"net/http"
	"sync/atomic"
)

// Main serves HTTP/1.1 and HTTP/2: in the clear on port 80, and with TLS on port 443.
func Main() {
	var charges atomic.Int64
	mux := http.NewServeMux()
	mux.HandleFunc("POST /charges", func(w http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		w.Header().Set("Set-Cookie", "session=SECRET")
		w.WriteHeader(http.StatusCreated)
		fmt.Fprint(w, "charge ", charges.Add(1))
	})
	mux.HandleFunc("GET /zipped", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		zipped := gzip.NewWriter(w)
		fmt.Fprint(zipped, "unzipped")
		zipped.Close()
	})
	mux.HandleFunc("GET /large", func(w http.ResponseWriter, _ *http.Request) { w.Write(make([]byte, 3<<20)) })
	mux.HandleFunc("GET /loop", func(w http.ResponseWriter, _ *http.Request) {
		if _, err := http.Head("http://localhost/none"); err != nil {
			log.Fatal(err)
		}
	})
	mux.HandleFunc("GET /panic", func(http.ResponseWriter, *http.Request) { panic("no such order") })

	server := &http.Server{Handler: mux, Protocols: new(http.Protocols), TLSConfig: config()}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetHTTP2(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	plain := &http.Server{Handler: mux, Protocols: server.Protocols}
	go func() { log.Fatal(plain.ListenAndServe()) }()
	log.Fatal(server.ListenAndServeTLS("", ""))
}

func config() *tls.Config {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	if err != nil {
		log.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}}}
}
