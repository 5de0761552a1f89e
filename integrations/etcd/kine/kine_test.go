// Package kine tests two kine servers on one PostgreSQL, as a k3s cluster with an external database has them. Kine serves
// the API of etcd, so a watch must get each write that was acknowledged: once, and in order.
package kine

import (
	"context"
	"fmt"
	"testing"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// TestWatchOfNewKeys creates a key for each value, as the API server of Kubernetes does for each object.
func TestWatchOfNewKeys(t *testing.T) {
	released.Run(t, 50, func(w *sim.World) scenarios.Setup {
		return world(w, func(value string) string { return "/registry/" + value })
	})
}

// It has a page in integrations/etcd/findings.
func TestKnownFailures(t *testing.T) { released.KnownFailures(t, oneKey, "lost-put*") }

// oneKey puts all values under the same key.
func oneKey(w *sim.World) scenarios.Setup {
	return world(w, func(string) string { return "/registry/key" })
}

func world(w *sim.World, keyOf func(value string) string) scenarios.Setup {
	const url = "postgres://kine:secret@db:5432/kine?sslmode=disable"
	kine := sim.Command{Package: "github.com/k3s-io/kine@v0.17.6", CGOEnabled: "0", Args: []string{"--endpoint=" + url}}
	w.Program("kine1", kine)
	w.Program("kine2", kine)
	postgres.Add(w, url, postgres.Options{MigrateWith: kine})

	return scenarios.Feed{
		ExactlyOnce: true, InOrder: true,
		Publish: func(p *sim.Process, value string) error {
			return call(p, 2*time.Second, func(ctx context.Context, c *etcd.Client) error {
				_, err := c.Put(ctx, keyOf(value), value)
				return err
			})
		},
		Subscribe: func(p *sim.Process, s *scenarios.Subscription) error {
			return call(p, s.For, func(ctx context.Context, c *etcd.Client) error {
				for r := range c.Watch(ctx, "/registry/", etcd.WithPrefix(), etcd.WithRev(s.After+1)) {
					for _, e := range r.Events {
						if string(e.Kv.Key) != "/registry/health" { // which kine writes by itself
							s.Receive(e.Kv.ModRevision, string(e.Kv.Value))
						}
					}
				}
				return nil
			})
		},
	}.Setup(w)
}

// call connects to one of the servers for a request.
func call(p *sim.Process, timeout time.Duration, request func(context.Context, *etcd.Client) error) error {
	server := fmt.Sprintf("kine%d:2379", 1+p.Rand("server").N(2))
	return p.Within(timeout, func(ctx context.Context) error {
		c, err := etcd.New(etcd.Config{Endpoints: []string{server}, MaxUnaryRetries: 1, Logger: zap.NewNop()})
		if err != nil {
			return err
		}
		defer c.Close()
		return request(ctx, c)
	})
}
