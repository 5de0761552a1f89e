// Package etcd tests the cluster of examples/etcd further, with locks and watches, and keeps its known failures.
package etcd

import (
	"testing"

	example "seedbed.example/examples/etcd"
	"seedbed.example/simtest"
)

// client is embedded under this name, since it has a field Client of its own.
type client = example.Client

func TestCluster(t *testing.T) {
	simtest.Run(t, 100, example.World("crash", "etcd1", "etcd2", "etcd3"))
}
