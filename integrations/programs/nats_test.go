package programs

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The last release that Go 1.26 compiles.
const natsServer = "github.com/nats-io/nats-server/v2@v2.15.0"

var natsNames = []string{"nats1", "nats2", "nats3"}

// By default a message is acknowledged before it is synced.
const natsConfig = `
server_name: $HOSTNAME
jetstream { store_dir: /data, sync_interval: always }
cluster { name: cluster, port: 6222, routes: ["nats://nats1:6222", "nats://nats2:6222", "nats://nats3:6222"] }
`

func TestNATS(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		setup := natsWorld(w)
		setup.Without = diskFaults
		return setup
	})
}

// nats-server asserts with the Antithesis SDK that its writes succeed. When its disk is full or fails, the trace must
// show that it has reached such an assertion, and that must be no violation.
func TestNATSAssertions(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
		setup := natsWorld(w)
		setup.Faults = "disk"
		return setup
	}))
	excused := make(map[string]int)
	for seed := range uint64(*diskSeeds) {
		result, err := executor.Run(t.Context(), scenario, runner.Config{Seed: seed, Record: true})
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range result.World.Trace().Events {
			if strings.HasSuffix(e.Detail, "which the faults of the disk excuse") {
				excused[e.Detail]++
			}
		}
		for _, v := range result.Violations {
			// After a failed write a stream takes no messages until its server is restarted.
			if v.Checker == "liveness" || isFailedRecovery(v) {
				t.Logf("seed %d: %s", seed, v.Message)
			} else {
				t.Errorf("seed %d: %s: %s", seed, v.Checker, v.Message)
			}
		}
	}
	for _, note := range slices.Sorted(maps.Keys(excused)) {
		t.Logf("%d times: %s", excused[note], note)
	}
	if len(excused) == 0 {
		t.Error("no assertion was reached")
	}
}

// isFailedRecovery reports whether a violation is a bug that v2.15.4 no longer has: if a write fails while a file store
// is recovered, a deferred function unlocks the store that is returned, which is nil.
func isFailedRecovery(v checkers.Violation) bool {
	return v.Checker == "panic" && strings.HasSuffix(v.Kind, "server.newFileStoreWithCreatedAndMode.func2")
}

var diskSeeds = flag.Int("disk-seeds", 10, "the number of seeds of TestNATSAssertions")

// In natsWorld clients add messages to a stream with three replicas. After the faults each acknowledged one must be in
// its place.
func natsWorld(w *sim.World) scenarios.Setup {
	files := fstest.MapFS{"etc/nats.conf": {Data: []byte(natsConfig)}}
	for _, name := range natsNames {
		w.Program(name, sim.Command{Package: natsServer, Args: []string{"-c", "/etc/nats.conf"}, Files: files})
	}
	created := false
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) { useStream(c, &created) }},
		Span:     10 * time.Second, // the first election takes seconds
		Core:     len(natsNames),   // to create a stream takes all servers
	}
}

// useStream is a client. It does not create the stream again, which would hide that it was lost.
func useStream(c *scenarios.Client, created *bool) {
	n := &natsClient{client: client{Process: c.Process, servers: natsNames, port: "4222"}}
	n.greet = n.subscribe
	type stored struct {
		message  string
		sequence int
	}
	var acknowledged []stored
	for !*created {
		const config = `{"name":"stream","subjects":["messages"],"num_replicas":3}`
		if _, err := n.ask("$JS.API.STREAM.CREATE.stream", config); err == nil {
			*created = true
		}
	}
	sendAll(c, func(message string) error {
		answer, err := n.ask("messages", message)
		if err == nil {
			acknowledged = append(acknowledged, stored{message, answer.Seq})
		}
		return err
	})
	for len(acknowledged) > 0 { // a message that never comes violates liveness
		want := acknowledged[0]
		if answer, err := n.ask("$JS.API.STREAM.MSG.GET.stream", fmt.Sprintf(`{"seq":%d}`, want.sequence)); err == nil {
			c.Always("an acknowledged message keeps its place", string(answer.Message.Data) == want.message)
			acknowledged = acknowledged[1:]
		}
	}
}

type natsClient struct {
	client
	asked int
}

// A natsAnswer is an answer of JetStream.
type natsAnswer struct {
	Error   *struct{ Description string }
	Seq     int
	Message struct{ Data []byte }
}

func (n *natsClient) subscribe() error {
	_, err := fmt.Fprintf(n.conn, "CONNECT {\"verbose\":false}\r\nSUB inbox.%d.* 1\r\n", n.ID())
	return err
}

// ask sends a request to JetStream.
func (n *natsClient) ask(subject, request string) (answer natsAnswer, err error) {
	n.asked++
	inbox := fmt.Sprintf("inbox.%d.%d", n.ID(), n.asked)
	err = n.do(func() error {
		if _, err := fmt.Fprintf(n.conn, "PUB %s %s %d\r\n%s\r\n", subject, inbox, len(request), request); err != nil {
			return err
		}
		body, err := n.await(inbox)
		if err != nil {
			return err
		}
		if err = json.Unmarshal(body, &answer); err == nil && answer.Error != nil {
			err = fmt.Errorf("%s: %s", subject, answer.Error.Description)
		}
		return err
	})
	return answer, err
}

// await returns the next message with a subject.
func (n *natsClient) await(subject string) ([]byte, error) {
	for {
		line, err := n.in.ReadString('\n')
		if err != nil {
			return nil, err
		}
		switch words := strings.Fields(line); words[0] {
		case "PING":
			if _, err := io.WriteString(n.conn, "PONG\r\n"); err != nil {
				return nil, err
			}
		case "MSG":
			size, err := strconv.Atoi(words[len(words)-1])
			if err != nil {
				return nil, err
			}
			body := make([]byte, size+len("\r\n"))
			if _, err := io.ReadFull(n.in, body); err != nil || words[1] == subject {
				return body[:size], err
			}
		}
	}
}
