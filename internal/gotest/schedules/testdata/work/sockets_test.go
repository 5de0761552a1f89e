package work

import (
	"io"
	"net"
	"testing"
)

// exchange sends frames in bursts, and reads each frame with one call of a function.
func exchange(t *testing.T, bursts, frames int, read func(io.Reader, []byte) (int, error)) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	sender, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	receiver, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer receiver.Close()
	frame := make([]byte, 4096)
	for range bursts {
		for range frames {
			sender.Write(frame)
		}
		for range frames {
			n, err := read(receiver, frame)
			if n != len(frame) {
				t.Fatal("half a frame", err)
			}
		}
	}
}

func TestShortRead(t *testing.T)              { exchange(t, 1, 12, io.Reader.Read) }
func TestCorrectReadFull(t *testing.T)        { exchange(t, 2, 12, io.ReadFull) }
func TestCorrectOneFrameAtATime(t *testing.T) { exchange(t, 24, 1, io.Reader.Read) }
