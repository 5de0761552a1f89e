package requests

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/tcp"
)

// A transcript is a tap that keeps what is written.
type transcript struct {
	tcp.Tap
	text *[]byte
}

func (t transcript) Wrote(data []byte) { *t.text = append(*t.text, data...) }

// Whatever two programs say, the events are short lines that are safe for a terminal.
func FuzzConnection(f *testing.F) {
	for _, d := range slices.Concat(http1Dialogues, http2Dialogues, redisDialogues, rpcDialogues) {
		var said [2][]byte
		w := newWire(1 << 16)
		for s := range w.taps {
			w.taps[s] = transcript{w.taps[s], &said[s]}
		}
		for _, act := range d.acts {
			act(w)
		}
		f.Add(string(said[fromClient]), string(said[fromServer]), uint8(255), false)
		f.Add(string(said[fromClient]), string(said[fromServer]), uint8(4), true)
	}
	f.Fuzz(func(t *testing.T, requests, answers string, piece uint8, sealed bool) {
		w := newWire(int(piece) + 1)
		acts := []act{client(requests), server(answers)}
		if sealed {
			acts = []act{client(hello), encrypts(fromClient, requests), encrypts(fromServer, answers)}
		}
		for _, act := range append(acts, closes(fromServer), closes(fromClient)) {
			act(w)
		}
		for _, event := range w.events {
			const longest = 5000 // with each byte escaped
			if event == "" || len(event) > longest || strings.Contains(event, "\n") || prose.ForTerminal(event) != event {
				t.Errorf("an event is %q", event)
			}
		}
	})
}

// A stream that never ends what it has begun must not be kept.
func TestMemoryIsBounded(t *testing.T) {
	megabyte := strings.Repeat("A", 1<<20)
	for name, beginning := range map[string]string{
		"first line": "", "header": get[:len(get)-2], "body": "PUT / HTTP/1.1\r\nContent-Length: 999999999\r\n\r\n",
		"upgrade": "GET / HTTP/1.1\r\nUpgrade: x\r\n\r\n", "bulk": "*1\r\n$999999999\r\n",
	} {
		w := newWire(1 << 16)
		client(beginning)(w)
		for range maxPending>>20 + 1 {
			client(megabyte)(w)
		}
		kept := len(w.taps[fromClient].(tap).c.stream.inputs[fromClient].data)
		if kept > 0 {
			t.Errorf("%s: %d bytes are kept", name, kept)
		}
	}
}

func TestOldPlaintextsAreForgotten(t *testing.T) {
	r, record := NewRecorder(nil, nil), make([]byte, generation+1)
	for _, end := range []string{"1", "2", "3"} {
		r.Encrypted([]byte(end), record)
	}
	_, first := r.plaintexts.find([]byte("1"))
	_, second := r.plaintexts.find([]byte("2"))
	if first || !second {
		t.Errorf("the first record is known: %v, and the second: %v", first, second)
	}
}
