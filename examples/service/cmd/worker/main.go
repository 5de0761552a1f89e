// Command worker repairs replicas that have missed writes. It reads all keys, since a read sends the newest value of
// its key to every replica. The variable KV_SERVERS lists the servers.
package main

import (
	"context"
	"flag"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"example.com/service/client"
)

var (
	certFile = flag.String("cert", "/etc/kv/cluster.pem", "`file` with the certificate and key of the cluster")
	every    = flag.Duration("every", 0, "time between repairs; 0 repairs once and exits")
)

func main() {
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx); err != nil {
		slog.Error("exiting", "err", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	certificate, err := os.ReadFile(*certFile)
	if err != nil {
		return err
	}
	kv, err := client.New(strings.Fields(os.Getenv("KV_SERVERS")), certificate)
	if err != nil {
		return err
	}
	if *every == 0 {
		return repair(ctx, kv)
	}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(*every):
			if err := repair(ctx, kv); err != nil {
				slog.Warn("repair failed", "err", err)
			}
		}
	}
}

func repair(ctx context.Context, kv *client.Client) error {
	keys, err := kv.Keys(ctx)
	if err != nil {
		return err
	}
	for _, key := range keys {
		if _, _, err := kv.Get(ctx, key); err != nil {
			return err
		}
	}
	slog.Info("repaired", "keys", len(keys))
	return nil
}
