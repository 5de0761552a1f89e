package etcd

import (
	"context"
	"fmt"
	"sync"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"

	example "seedbed.example/examples/etcd"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// BenchmarkEtcd measures a cluster of three servers that answers 600 operations of three clients,
// while one of the servers crashes and starts again. The budget is 250 ms of CPU.
func BenchmarkEtcd(b *testing.B) {
	for runCluster(b) { // the first runs of a process also find out which package variables programs change
	}
	before := cpu(b)
	for b.Loop() {
		runCluster(b)
	}
	b.ReportMetric((cpu(b)-before).Seconds()*1000/float64(b.N), "cpu-ms/op")
}

// BenchmarkEtcdFloor measures the same servers and operations on the real kernel, without a crash, and without waiting
// for the disk.
func BenchmarkEtcdFloor(b *testing.B) {
	used := time.Duration(0)
	for b.Loop() {
		used += runOutside(b)
	}
	b.ReportMetric(used.Seconds()*1000/float64(b.N), "cpu-ms/op")
}

// runOutside returns the CPU time until all operations were answered.
func runOutside(b *testing.B) time.Duration {
	before := cpu(b)
	names := []string{"127.0.0.1", "127.0.0.2", "127.0.0.3"}
	servers, endpoints := make([]*embed.Etcd, len(names)), make([]string, len(names))
	var running sync.WaitGroup
	for i, name := range names {
		c := example.Configure(b.TempDir(), name, names)
		c.UnsafeNoFsync, c.LogLevel = true, "panic" // it complains about its own end
		c.ListenPeerUrls, c.ListenClientUrls = c.AdvertisePeerUrls, c.AdvertiseClientUrls
		endpoints[i] = name + ":2379"
		running.Go(func() {
			var err error
			if servers[i], err = embed.StartEtcd(c); err != nil {
				b.Error(err)
			}
		})
	}
	running.Wait()
	for range names {
		running.Go(func() {
			c, err := clientv3.New(clientv3.Config{Endpoints: endpoints})
			for n := 0; err == nil && n < 200; n++ {
				if n%3 == 0 {
					_, err = c.Put(context.Background(), "x", "1")
				} else {
					_, err = c.Get(context.Background(), "x")
				}
			}
			if err != nil {
				b.Error(err)
				return
			}
			c.Close()
		})
	}
	running.Wait()
	used := cpu(b) - before
	for _, s := range servers {
		s.Server.HardStop() // else it would wait for seconds to hand over the leadership
		running.Go(s.Close)
	}
	running.Wait()
	return used
}

// cpu returns the CPU time that this process has used, the kernel's work for it included.
func cpu(b *testing.B) time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		b.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// runCluster reports whether a test would repeat the run.
func runCluster(b *testing.B) bool {
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
	names := []string{"etcd1", "etcd2", "etcd3"}
	for _, name := range names {
		w.Machine(name, func() { example.Serve(name, names) })
	}
	answered := 0
	for i := range 3 {
		w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
			store := example.Connect(p, names, 1)
			for n := 0; answered < 600; n++ {
				in := history.Input{F: history.Read, Key: "x"}
				if n%3 == 0 {
					in = history.Input{F: history.Write, Key: "x", Value: "1"}
				}
				if _, err := store.Do(in); err != nil {
					p.Sleep(100 * time.Millisecond)
					continue
				}
				if answered++; answered == 300 {
					w.Crash(1)
					w.Restart(1)
				}
			}
		})
	}
	if !w.RunWhile(func() bool { return answered < 600 }, time.Minute) {
		b.Fatalf("%d operations were answered: %v", answered, w.Violations())
	}
	b.ReportMetric(w.Now().Seconds(), "simulated-s/op")
	w.Close()
	return w.Repeat()
}
