package programs

import (
	"encoding/json"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

const olderEtcd = "3.6.18"

// Each run upgrades the members in turn, and must show that both versions have answered, also side by side.
func TestEtcdUpgrade(t *testing.T) {
	simtest.Run(t, 10, func(w *sim.World) scenarios.Setup {
		setup, seen := upgradable(w)
		const every = 3 * time.Second
		faults.Inject(w, w.Servers(), faults.Plan{{At: every, Fault: faults.Upgrade{
			Nodes: w.Servers(), Version: 1, Every: faults.Duration(every), Grace: faults.Duration(every / 2),
		}}})
		setup.Faults, setup.Span = "calm", 4*every
		w.Go("operator", func(p *sim.Process) {
			p.Sleep(setup.Span)
			c := newEtcdClient(p)
			for upgraded := 0; upgraded < len(etcdNames); c.hangUp() { // so it asks one after the other
				var v versions
				if c.do(func() error { return v.ask(c) }) == nil && v == (versions{etcdVersion, "3.7.0"}) {
					upgraded++
				} else {
					upgraded = 0
					p.Sleep(timeout)
				}
			}
			for _, situation := range situations {
				p.Always(situation, seen.occurred[situation])
			}
		})
		return setup
	})
}

// Here upgrades are drawn like other faults, and meet crashes and partitions. A member of a cluster that has moved on
// to 3.7 refuses to start as 3.6.
func TestEtcdUpgradeWithFaults(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		setup, _ := upgradable(w)
		setup.Without, setup.Span = append([]string{"rollback"}, diskFaults...), 10*time.Second
		return setup
	})
}

func upgradable(w *sim.World) (scenarios.Setup, *answers) {
	for _, name := range etcdNames {
		w.Program(name, etcd(name, olderEtcd), etcd(name, etcdVersion))
	}
	seen := &answers{writer: make(map[string]string), occurred: make(map[string]bool)}
	connect := func(p *sim.Process) scenarios.Store {
		c := &versionedClient{etcdClient: newEtcdClient(p), seen: seen}
		c.greet = func() error { return c.versions.ask(c.etcdClient) }
		return c
	}
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: connect, Keys: 2, Operations: 180},
		Check:    scenarios.Linearizable(w, "kv"),
	}, seen
}

// versions are what a member says about itself and its cluster.
type versions struct{ EtcdServer, EtcdCluster string }

func (v *versions) ask(c *etcdClient) error {
	body, err := c.request("GET", "/version", "")
	if err != nil {
		return err
	}
	return json.Unmarshal(body, v)
}

var situations = []string{readThrough(olderEtcd, etcdVersion), readThrough(etcdVersion, olderEtcd)}

func readThrough(reader, writer string) string {
	return "a member of " + reader + " returns what one of " + writer + " was asked to write"
}

// answers are what the clients of a run have seen of the versions.
type answers struct {
	writer   map[string]string // the version that has acknowledged each value
	occurred map[string]bool   // the situations
}

// A versionedClient knows the version of the process that answers it, and asks one member after the other.
type versionedClient struct {
	*etcdClient
	versions versions
	seen     *answers
}

// Do implements [scenarios.Store].
func (c *versionedClient) Do(in history.Input) (history.Output, error) {
	defer c.hangUp()
	out, err := c.etcdClient.Do(in)
	switch {
	case err != nil:
	case in.F == history.Write:
		c.seen.writer[in.Value] = c.versions.EtcdServer
	default:
		now := readThrough(c.versions.EtcdServer, c.seen.writer[out.Value])
		c.seen.occurred[now] = true
		for _, situation := range situations {
			c.Sometimes(situation, situation == now)
		}
	}
	return out, err
}
