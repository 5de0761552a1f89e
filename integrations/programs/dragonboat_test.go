package programs

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestDragonboat(t *testing.T) {
	names := []string{"replica1", "replica2", "replica3"}
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		for i, name := range names {
			args := []string{fmt.Sprint("-id=", i+1), "-hosts=" + strings.Join(names, ",")}
			w.Program(name, sim.Command{Package: "./cmd/dragonboat", Args: args})
		}
		connect := func(p *sim.Process) scenarios.Store {
			return &dragonboatClient{client{Process: p, servers: names, port: "8080"}}
		}
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect, Keys: 2},
			Without:  diskFaults,
			Check:    scenarios.Linearizable(w, "kv"),
		}
	})
}

type dragonboatClient struct{ client }

// Do implements [scenarios.Store].
func (c *dragonboatClient) Do(in history.Input) (out history.Output, err error) {
	method := "GET"
	if in.F == history.Write {
		method = "PUT"
	}
	err = c.do(func() error {
		value, err := c.request(method, "/"+in.Key, in.Value)
		out = history.Output{Value: string(value), Found: len(value) > 0}
		return err
	})
	return out, err
}
