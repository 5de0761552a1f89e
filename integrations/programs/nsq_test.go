package programs

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// Each client has a topic, and waits for each message that it publishes. All messages go through the disk. Nothing
// checks that they survive a crash, which nsqd does not promise.
func TestNSQ(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		w.Program("nsqd", sim.Command{
			Package: "github.com/nsqio/nsq/apps/nsqd@v1.3.0",
			Args: []string{
				"-data-path=/var/lib", "-mem-queue-size=0", "-sync-every=1", "-output-buffer-timeout=25ms",
			},
		})
		client := func(c *scenarios.Client) {
			n := &nsqClient{client: client{Process: c.Process, servers: []string{"nsqd"}, port: "4150"}}
			n.greet, n.topic = n.subscribe, fmt.Sprint("topic", c.Number)
			var sent []string
			sendAll(c, func(message string) error {
				sent = append(sent, message)
				return n.do(func() error { return n.publish(message) })
			})
			for _, message := range n.received {
				c.Always("a message that arrives was sent", slices.Contains(sent, message))
			}
		}
		// When the wall clock steps back, nsqd takes no message until it has caught up: its IDs are times.
		without := append([]string{"clockjump", "clockoffset"}, diskFaults...)
		return scenarios.Setup{Workload: scenarios.Workload{Client: client}, Without: without}
	})
}

type nsqClient struct {
	client
	topic    string
	received []string
}

func (n *nsqClient) subscribe() error {
	_, err := fmt.Fprintf(n.conn, "  V2SUB %s channel\nRDY 10\n", n.topic)
	return err
}

// publish returns when the message has come back.
func (n *nsqClient) publish(message string) error {
	size := binary.BigEndian.AppendUint32(nil, uint32(len(message)))
	_, err := fmt.Fprintf(n.conn, "PUB %s\n%s%s", n.topic, size, message)
	for err == nil && !slices.Contains(n.received, message) {
		err = n.receive()
	}
	return err
}

// receive reads a frame, and finishes it if it is a message.
func (n *nsqClient) receive() error {
	const errorFrame, messageFrame = 1, 2
	var header struct{ Size, Kind uint32 }
	if err := binary.Read(n.in, binary.BigEndian, &header); err != nil {
		return err
	}
	body := make([]byte, header.Size-4)
	_, err := io.ReadFull(n.in, body)
	switch {
	case err != nil:
	case header.Kind == errorFrame:
		err = fmt.Errorf("%s", body)
	case header.Kind == messageFrame:
		const id, text = 10, 26 // after the time and the number of attempts
		n.received = append(n.received, string(body[text:]))
		_, err = fmt.Fprintf(n.conn, "FIN %s\n", body[id:text])
	}
	return err
}
