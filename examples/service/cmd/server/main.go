// Command server is one replica of a linearizable key-value store. The variable KV_SERVERS lists all replicas, this
// one included, as host:port with spaces between them. The store is available while a majority of them is.
package main

import (
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"example.com/service/certs"
)

var (
	address  = flag.String("addr", "", "`host:port` of this server, as in KV_SERVERS")
	dataDir  = flag.String("data", "/var/lib/kv", "`directory` of the database")
	certFile = flag.String("cert", "/etc/kv/cluster.pem", "`file` with the certificate and key of the cluster")
	newCert  = flag.Bool("new-cert", false, "print a new certificate for the hosts in the arguments, and exit")
)

func main() {
	flag.Parse()
	run := serve
	if *newCert {
		run = printCertificate
	}
	if err := run(); err != nil {
		slog.Error("exiting", "err", err)
		os.Exit(1)
	}
}

func printCertificate() error {
	certificate, err := certs.New(rand.Reader, flag.Args()...)
	if err == nil {
		_, err = os.Stdout.Write(certificate)
	}
	return err
}

func serve() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	servers := strings.Fields(os.Getenv("KV_SERVERS"))
	if !slices.Contains(servers, *address) {
		return fmt.Errorf("-addr=%s is not in KV_SERVERS", *address)
	}
	certificate, err := os.ReadFile(*certFile)
	if err != nil {
		return err
	}
	config, err := certs.Config(certificate)
	if err != nil {
		return err
	}
	db, err := openDatabase(*dataDir)
	if err != nil {
		return err
	}
	defer db.Close()
	listener, err := net.Listen("tcp", *address)
	if err != nil {
		return err
	}

	transport := &http.Transport{TLSClientConfig: config.Clone(), MaxIdleConnsPerHost: 16}
	replicas := cluster{db}
	for _, other := range servers {
		if other != *address {
			replicas = append(replicas, peer{other, &http.Client{Transport: transport, Timeout: time.Second}})
		}
	}
	server := &http.Server{Handler: routes(db, replicas), TLSConfig: config, ReadHeaderTimeout: 5 * time.Second}
	failed := make(chan error, 1)
	go func() { failed <- server.ServeTLS(listener, "", "") }()
	slog.Info("serving", "release", release)

	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	slog.Info("shutting down")
	drain, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return server.Shutdown(drain)
}
