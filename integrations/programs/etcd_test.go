package programs

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

const etcdVersion = "3.7.5"

var etcdNames = []string{"etcd1", "etcd2", "etcd3"}

func TestEtcd(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		for _, name := range etcdNames {
			w.Program(name, etcd(name, etcdVersion))
		}
		connect := func(p *sim.Process) scenarios.Store { return newEtcdClient(p) }
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect, Keys: 2},
			Without:  diskFaults,
			Check:    scenarios.Linearizable(w, "kv"),
		}
	})
}

func etcd(name, version string) sim.Command {
	var cluster []string
	for _, member := range etcdNames {
		cluster = append(cluster, fmt.Sprintf("%s=http://%[1]s:2380", member))
	}
	return sim.Command{Package: "go.etcd.io/etcd/server/v3@v" + version, Args: []string{
		"--name=" + name, "--data-dir=/var/lib/etcd", "--initial-cluster=" + strings.Join(cluster, ","),
		"--listen-peer-urls=http://0.0.0.0:2380", "--initial-advertise-peer-urls=http://" + name + ":2380",
		"--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://" + name + ":2379",
	}}
}

// An etcdClient uses the JSON gateway of etcd.
type etcdClient struct{ client }

func newEtcdClient(p *sim.Process) *etcdClient {
	return &etcdClient{client{Process: p, servers: etcdNames, port: "2379"}}
}

// Do implements [scenarios.Store].
func (c *etcdClient) Do(in history.Input) (out history.Output, err error) {
	type pair struct {
		Key   []byte `json:"key"`
		Value []byte `json:"value,omitempty"`
	}
	path := "/v3/kv/range"
	if in.F == history.Write {
		path = "/v3/kv/put"
	}
	var found struct{ Kvs []pair }
	err = c.do(func() error {
		body, err := json.Marshal(pair{[]byte(in.Key), []byte(in.Value)})
		if err != nil {
			return err
		}
		if body, err = c.request("POST", path, string(body)); err != nil {
			return err
		}
		return json.Unmarshal(body, &found)
	})
	if len(found.Kvs) > 0 {
		out = history.Output{Value: string(found.Kvs[0].Value), Found: true}
	}
	return out, err
}
