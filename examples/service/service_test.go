package service

import (
	"context"
	"math/rand/v2"
	"testing"
	"testing/fstest"

	"example.com/service/certs"
	"example.com/service/client"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// The certificate comes from a fixed seed, because a run may depend on nothing but its own seed.
var certificate, _ = certs.New(rand.NewChaCha8([32]byte{}), "kv1", "kv2", "kv3")

func TestUpgrade(t *testing.T) {
	env := []string{"KV_SERVERS=kv1:8443 kv2:8443 kv3:8443"}
	files := fstest.MapFS{"etc/kv/cluster.pem": {Data: certificate}}
	simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup {
		for _, name := range []string{"kv1", "kv2", "kv3"} {
			next := sim.Command{Package: "./cmd/server", Args: []string{"-addr=" + name + ":8443"}, Env: env, Files: files}
			old := next
			old.Tags = "old"
			w.Program(name, old, next) // starts as old; faults upgrade it and roll it back
		}
		w.Program("worker", sim.Command{Package: "./cmd/worker", Args: []string{"-every=3s"}, Env: env, Files: files})
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect, Keys: 2, Operations: 20},
			Without:  []string{"baddisk"}, // SQLite trusts its disk
			Check:    scenarios.Linearizable(w, "kv"),
		}
	})
}

type store struct {
	*sim.Process
	kv *client.Client
}

func connect(p *sim.Process) scenarios.Store {
	kv, err := client.New([]string{"kv1:8443", "kv2:8443", "kv3:8443"}, certificate)
	if err != nil {
		panic(err)
	}
	return store{p, kv}
}

// Do runs an operation on the client's own simulated machine.
func (s store) Do(in history.Input) (out history.Output, err error) {
	if in.F == history.Write {
		s.Run(func() { err = s.kv.Put(context.Background(), in.Key, in.Value) })
	} else {
		s.Run(func() { out.Value, out.Found, err = s.kv.Get(context.Background(), in.Key) })
	}
	return out, err
}
