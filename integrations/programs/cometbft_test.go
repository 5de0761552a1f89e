package programs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// TestCometBFT checks that four validators keep each transaction that they have committed, also if their disks fail.
func TestCometBFT(t *testing.T) {
	simtest.Run(t, 40, func(w *sim.World) scenarios.Setup {
		const cometbft = "github.com/cometbft/cometbft/cmd/cometbft@v0.38.27"
		hosts := []string{"node0", "node1", "node2", "node3"}
		network := w.FilesOf(sim.Command{Package: cometbft, Args: []string{"testnet", "--o=/net"}})
		for _, host := range hosts {
			home, _ := fs.Sub(network, "net/"+host)
			w.Program(host, sim.Command{Package: cometbft, Files: home, Probe: consensusRuns(), Args: []string{
				"start", "--home=/", "--proxy_app=persistent_kvstore", "--rpc.laddr=tcp://0.0.0.0:26657", "--p2p.pex=false",
			}})
		}
		setup := web.Service{
			Hosts: hosts, Timeout: 11 * time.Second, Want: `"exists"`,
			Create: web.Request("GET", `http://{host}:26657/broadcast_tx_commit?tx=%22{name}=1%22`, ""),
			Read:   web.Request("GET", `http://{host}:26657/abci_query?data=%22{name}%22`, ""),
		}.Setup(w)
		setup.Workload.Clients, setup.Workload.Operations = 2, 8 // each waits for a block
		setup.Without, setup.Span, setup.Bound, setup.Rest = []string{"baddisk"}, 15*time.Second, 2*time.Minute, -1
		return setup
	})
}

// consensusRuns returns a probe. After an error of its disk a validator stops its consensus, but still answers /health.
func consensusRuns() func(context.Context, string) error {
	last, since := "", time.Time{}
	return func(ctx context.Context, host string) error {
		request, _ := http.NewRequestWithContext(ctx, "GET", fmt.Sprintf("http://%s:26657/consensus_state", host), nil)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		var state json.RawMessage
		if err := json.NewDecoder(response.Body).Decode(&state); err != nil {
			return err
		}
		if string(state) != last {
			last, since = string(state), time.Now()
		}
		if time.Since(since) > 30*time.Second {
			return errors.New("the consensus has stood still for 30 seconds")
		}
		return nil
	}
}
