//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"encoding/binary"
	"slices"
	"syscall"
	"time"
	"unsafe"

	"seedbed.example/internal/realcode/tcp"
)

func (s *tcpSocket) optionSet(o option) syscall.Errno {
	if errno := s.endpoint.follow(&s.settings, o); errno != 0 {
		return errno
	}
	if o == tcpCork || o == tcpNoDelay {
		s.more = false
	}
	if o == tcpNoDelay && s.on(o) && s.on(tcpCork) && s.conn != nil { // it sends what the cork holds back, once
		uncorked := s.connOptions()
		uncorked.Cork = false
		s.conn.SetOptions(uncorked)
	}
	s.tune()
	if s.conn != nil && (o == soSndBuf || o == soRcvLowat) {
		s.connChanged()
	}
	return 0
}

func (s *tcpSocket) connOptions() tcp.Options {
	return tcp.Options{
		ReceiveBuffer: s.options[soRcvBuf], SendBuffer: s.options[soSndBuf],
		Nagle: !s.on(tcpNoDelay), Cork: s.on(tcpCork) || s.more,
		DeferAccept:  time.Duration(s.options[tcpDeferAccept]) * time.Second,
		ReuseAddress: s.on(soReuseAddr), ReusePort: s.on(soReusePort),
	}
}

// tune tells the connection or the listener what the options say.
func (s *tcpSocket) tune() {
	if s.listener != nil {
		s.listener.SetOptions(s.connOptions())
	}
	if s.conn == nil {
		return
	}
	s.conn.SetOptions(s.connOptions())
	seconds := func(o option) time.Duration { return time.Duration(s.options[o]*s.options[soKeepAlive]) * time.Second }
	s.conn.KeepAlive(seconds(tcpKeepIdle), seconds(tcpKeepIntvl), s.options[tcpKeepCnt])
	s.conn.SetUserTimeout(time.Duration(s.options[tcpUserTimeout]) * time.Millisecond)
}

// tcpBuffer is the size of the buffers that package tcp gives to a connection between two machines.
const tcpBuffer = 1 << 18

func (s *tcpSocket) buffer(o option) int {
	switch {
	case s.conn == nil:
		return cmp.Or(s.options[o], tcpBuffer)
	case o == soRcvBuf:
		return s.conn.Info().Options.ReceiveBuffer
	}
	return s.conn.Info().Options.SendBuffer
}

func (s *tcpSocket) queues() []int {
	if s.conn == nil {
		return []int{0, 0, 0}
	}
	i := s.conn.Info()
	return []int{s.conn.Buffered(), i.Queued, i.Unsent}
}

// tcpStates are the states by their number in Linux. A socket that the program still has is CLOSED in TIME-WAIT.
var tcpStates = []string{"", "ESTABLISHED", "SYN-SENT", "SYN-RECEIVED", "FIN-WAIT-1", "FIN-WAIT-2", "", "CLOSED",
	"CLOSE-WAIT", "LAST-ACK", "LISTEN", "CLOSING"}

// info returns the struct tcp_info, up to the number of bytes received.
func (s *tcpSocket) info() []byte {
	i := tcp.Info{State: "CLOSED", RTO: time.Second, MSS: 536}
	if s.conn != nil {
		i = s.conn.Info()
	}
	if s.listener != nil {
		i.State = "LISTEN"
	} else if i.State == "TIME-WAIT" {
		i.State = "CLOSED"
	}
	packets := func(bytes int) uint32 { return uint32((bytes + i.MSS - 1) / i.MSS) }
	micro := func(d time.Duration) uint32 { return uint32(d.Microseconds()) }
	milli := func(d time.Duration) uint32 { return uint32(d.Milliseconds()) }
	info := syscall.TCPInfo{
		State: uint8(slices.Index(tcpStates, i.State)), Retransmits: uint8(i.Timeouts), Backoff: uint8(i.Timeouts),
		Rto: micro(i.RTO), Rtt: micro(i.RTT), Rttvar: micro(i.RTTVariation),
		Snd_mss: uint32(i.MSS), Rcv_mss: uint32(i.MSS), Advmss: uint32(i.MSS),
		Unacked: packets(i.Queued - i.Unsent), Total_retrans: uint32(i.Retransmitted),
		Snd_cwnd: max(packets(i.Window), 10), Snd_ssthresh: 1<<31 - 1, Reordering: 3,
		Last_ack_recv: milli(i.SinceSegment), Rcv_space: uint32(i.Options.ReceiveBuffer),
		Last_data_sent: milli(i.SinceSent), Last_data_recv: milli(i.SinceReceived),
	}
	if s.conn != nil {
		info.Pmtu = uint32(s.kernel.mtu(s.conn.Remote().Addr()))
	}
	b := bytesOf(info)[:unsafe.Offsetof(info.Total_retrans)+4]
	const unlimited = 1<<64 - 1 // both rates of pacing
	for _, n := range []uint64{unlimited, unlimited, i.Acknowledged, i.Received} {
		b = binary.NativeEndian.AppendUint64(b, n)
	}
	return b
}

// linger waits until the peer of a socket that was closed has acknowledged all, for as long as SO_LINGER says.
func (s *tcpSocket) linger() {
	s.conn.Changed = func() { s.events.tellObservers(writing) }
	timeout := time.Duration(s.options[soLinger]) * time.Second
	s.kernel.await(timeout, func() bool { return s.conn.Info().Queued == 0 }, &s.events)
	s.conn.Changed = nil
}
