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

// Each client subscribes to the messages of all, and waits for its own. The broker keeps nothing on its disk but logs.
func TestMQTT(t *testing.T) {
	simtest.Run(t, 20, func(w *sim.World) scenarios.Setup {
		w.Program("broker", sim.Command{Package: "./cmd/mqtt", Args: []string{"-alsologtostderr"}})
		var sent []string
		client := func(c *scenarios.Client) {
			m := &mqttClient{client: client{Process: c.Process, servers: []string{"broker"}, port: "1883"}}
			m.greet, m.received = m.subscribe, make(map[string][]string)
			sendAll(c, func(message string) error {
				sent = append(sent, message)
				return m.do(func() error { return m.publish(message) })
			})
			for m.received["census"] == nil { // which shows that the goroutine of OpenCensus works
				if m.do(func() error { _, err := m.receive(); return err }) != nil {
					m.do(func() error { return m.publish(sent[len(sent)-1]) }) // a new broker has counted nothing
				}
			}
			for _, message := range m.received["messages"] {
				c.Always("a message that arrives was sent", slices.Contains(sent, message))
			}
			c.Log("%v", m.received) // so that the statistics of the broker's memory are part of the hash
		}
		return scenarios.Setup{Workload: scenarios.Workload{Client: client}, Without: diskFaults}
	})
}

// The first bytes of the packets of MQTT 3.1.1.
const (
	mqttConnect     = 0x10
	mqttPublish     = 0x30
	mqttPublishOnce = 0x32 // at least once
	mqttAcknowledge = 0x40
	mqttSubscribe   = 0x82
)

type mqttClient struct {
	client
	received map[string][]string // by topic
}

func (m *mqttClient) subscribe() error {
	const level, cleanSession, noKeepAlive, packetID, atMostOnce = "\x04", "\x02", "\x00\x00", "\x00\x01", "\x00"
	name := fmt.Sprintf("%d-%d", m.ID(), m.dialed)
	if err := m.send(mqttConnect, sized("MQTT")+level+cleanSession+noKeepAlive+sized(name)); err != nil {
		return err
	}
	topics := ""
	for _, topic := range []string{"messages", "census", "$SYS/broker/system/#"} {
		topics += sized(topic) + atMostOnce
	}
	return m.send(mqttSubscribe, packetID+topics)
}

// publish returns when the broker has acknowledged a message and sent it back.
func (m *mqttClient) publish(message string) error {
	const packetID = "\x00\x02"
	err := m.send(mqttPublishOnce, sized("messages")+packetID+message)
	for acknowledged := false; err == nil && !(acknowledged && slices.Contains(m.received["messages"], message)); {
		var kind byte
		kind, err = m.receive()
		acknowledged = acknowledged || kind == mqttAcknowledge
	}
	return err
}

func sized(text string) string {
	return string(binary.BigEndian.AppendUint16(nil, uint16(len(text)))) + text
}

func (m *mqttClient) send(kind byte, body string) error {
	_, err := m.conn.Write(append(binary.AppendUvarint([]byte{kind}, uint64(len(body))), body...))
	return err
}

// receive reads a packet, and keeps it if it is a message.
func (m *mqttClient) receive() (kind byte, err error) {
	if kind, err = m.in.ReadByte(); err != nil {
		return 0, err
	}
	size, err := binary.ReadUvarint(m.in)
	if err != nil {
		return 0, err
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(m.in, body); err != nil {
		return 0, err
	}
	if kind &= 0xf0; kind == mqttPublish {
		end := 2 + binary.BigEndian.Uint16(body)
		topic := string(body[2:end])
		m.received[topic] = append(m.received[topic], string(body[end:]))
	}
	return kind, nil
}
