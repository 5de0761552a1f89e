//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"syscall"
)

// An option is a socket option that the kernel has.
type option int

const (
	soAcceptConn option = iota
	soBroadcast
	soDomain
	soDontRoute
	soError
	soKeepAlive
	soLinger
	soMark
	soOOBInline
	soPassCred
	soPeerCred
	soPriority
	soProtocol
	soRcvBuf
	soRcvBufForce
	soRcvLowat
	soRcvTimeo
	soReuseAddr
	soReusePort
	soSndBuf
	soSndBufForce
	soSndLowat
	soSndTimeo
	soTimestamp
	soTimestampNS
	soType
	ipAddMembership
	ipFreeBind
	ipJoinGroup
	ipMTU
	ipMTUDiscover
	ipMulticastLoop
	ipMulticastTTL
	ipPktInfo
	ipRecvErr
	ipRecvTOS
	ipRecvTTL
	ipTOS
	ipTTL
	ipv6DontFrag
	ipv6JoinGroup
	ipv6MTU
	ipv6MTUDiscover
	ipv6MulticastHops
	ipv6MulticastLoop
	ipv6RecvErr
	ipv6RecvHopLimit
	ipv6RecvPktInfo
	ipv6RecvTClass
	ipv6TClass
	ipv6UnicastHops
	ipv6V6Only
	tcpCork
	tcpDeferAccept
	tcpFastOpen
	tcpInfo
	tcpKeepCnt
	tcpKeepIdle
	tcpKeepIntvl
	tcpNoDelay
	tcpQuickAck
	tcpUserTimeout
	udpSegment
	optionCount
)

// An optionRule says what an option is. The table of options in docs/reference/linux/sockets.md is generated from these.
type optionRule struct {
	name          string
	level, number int
	set           converter // nil if the option can only be read
	initial       int
	note          string
}

// A converter returns what Linux stores when a program sets an option to a value.
type converter func(int) (int, syscall.Errno)

const (
	solSocket = syscall.SOL_SOCKET
	solIP     = syscall.IPPROTO_IP
	solIPv6   = syscall.IPPROTO_IPV6
	solTCP    = syscall.IPPROTO_TCP
	solUDP    = syscall.IPPROTO_UDP

	defaultTTL = 64
	// maxBuffer is the limit for SO_RCVBUF and SO_SNDBUF: rmem_max and wmem_max.
	maxBuffer                    = 4 << 20
	leastReceiving, leastSending = 2304, 4608
	// noLinger is the value of SO_LINGER when it is off.
	noLinger = -1

	noteOfQueues    = "It has no effect, because the network has no priorities, filters or routing rules."
	noteOfMulticast = "It has no effect, because there is no route for multicast."
	noteOfErrors    = "Only a connected socket learns of errors, and `MSG_ERRQUEUE` has none. The resolver of glibc sets it."
	noteOfGroups    = "It fails with `ENODEV`, because no interface has multicast."
	noteOfTTL       = "The receiver sees it unchanged, because there is no router."
)

var optionRules = [optionCount]optionRule{
	soAcceptConn: {"SO_ACCEPTCONN", solSocket, syscall.SO_ACCEPTCONN, nil, 0, ""},
	soBroadcast: {"SO_BROADCAST", solSocket, syscall.SO_BROADCAST, onOrOff, 0,
		"A broadcast reaches only its own machine, as in the network of a cloud."},
	soDomain: {"SO_DOMAIN", solSocket, syscall.SO_DOMAIN, nil, 0, ""},
	soDontRoute: {"SO_DONTROUTE", solSocket, syscall.SO_DONTROUTE, onOrOff, 0,
		"It has no effect, because there is no router."},
	soError:     {"SO_ERROR", solSocket, syscall.SO_ERROR, nil, 0, ""},
	soKeepAlive: {"SO_KEEPALIVE", solSocket, syscall.SO_KEEPALIVE, onOrOff, 0, ""},
	soLinger:    {"SO_LINGER", solSocket, syscall.SO_LINGER, anyValue, noLinger, ""},
	soMark:      {"SO_MARK", solSocket, syscall.SO_MARK, anyValue, 0, noteOfQueues},
	soOOBInline: {"SO_OOBINLINE", solSocket, syscall.SO_OOBINLINE, onOrOff, 0,
		"It has no effect, because nobody can send urgent data."},
	soPassCred: {"SO_PASSCRED", solSocket, syscall.SO_PASSCRED, onOrOff, 0, ""},
	soPeerCred: {"SO_PEERCRED", solSocket, syscall.SO_PEERCRED, nil, 0, ""},
	soPriority: {"SO_PRIORITY", solSocket, syscall.SO_PRIORITY, anyValue, 0, noteOfQueues},
	soProtocol: {"SO_PROTOCOL", solSocket, syscall.SO_PROTOCOL, nil, 0, ""},
	soRcvBuf: {"SO_RCVBUF", solSocket, syscall.SO_RCVBUF, buffer(leastReceiving, maxBuffer), 0,
		"The default is 256 KB for TCP and 208 KB for others. A buffer does not grow by itself."},
	soRcvBufForce: {"SO_RCVBUFFORCE", solSocket, syscall.SO_RCVBUFFORCE, buffer(leastReceiving, math.MaxInt32/2), 0, ""},
	soRcvLowat:    {"SO_RCVLOWAT", solSocket, syscall.SO_RCVLOWAT, lowWater, 1, ""},
	soRcvTimeo:    {"SO_RCVTIMEO", solSocket, syscall.SO_RCVTIMEO, anyValue, int(forever), ""},
	soReuseAddr:   {"SO_REUSEADDR", solSocket, syscall.SO_REUSEADDR, onOrOff, 0, ""},
	soReusePort:   {"SO_REUSEPORT", solSocket, 15, onOrOff, 0, ""},
	soSndBuf: {"SO_SNDBUF", solSocket, syscall.SO_SNDBUF, buffer(leastSending, maxBuffer), 0,
		"As `SO_RCVBUF`, but TCP within one machine has 2.5 MB. UDP never fills it, because datagrams leave at once."},
	soSndBufForce: {"SO_SNDBUFFORCE", solSocket, syscall.SO_SNDBUFFORCE, buffer(leastSending, math.MaxInt32/2), 0, ""},
	soSndLowat:    {"SO_SNDLOWAT", solSocket, syscall.SO_SNDLOWAT, nil, 1, ""},
	soSndTimeo:    {"SO_SNDTIMEO", solSocket, syscall.SO_SNDTIMEO, anyValue, int(forever), ""},
	soTimestamp:   {"SO_TIMESTAMP", solSocket, syscall.SO_TIMESTAMP, onOrOff, 0, "Only UDP has it."},
	soTimestampNS: {"SO_TIMESTAMPNS", solSocket, syscall.SO_TIMESTAMPNS, onOrOff, 0, "Only UDP has it."},
	soType:        {"SO_TYPE", solSocket, syscall.SO_TYPE, nil, 0, ""},

	ipAddMembership: {"IP_ADD_MEMBERSHIP", solIP, syscall.IP_ADD_MEMBERSHIP, noDevice, 0, noteOfGroups},
	ipFreeBind:      {"IP_FREEBIND", solIP, syscall.IP_FREEBIND, onOrOff, 0, ""},
	ipJoinGroup:     {"MCAST_JOIN_GROUP", solIP, 42, noDevice, 0, noteOfGroups},
	ipMTU:           {"IP_MTU", solIP, syscall.IP_MTU, nil, 0, ""},
	ipMTUDiscover:   {"IP_MTU_DISCOVER", solIP, syscall.IP_MTU_DISCOVER, between(0, 5), syscall.IP_PMTUDISC_WANT, ""},
	ipMulticastLoop: {"IP_MULTICAST_LOOP", solIP, syscall.IP_MULTICAST_LOOP, onOrOff, 1, noteOfMulticast},
	ipMulticastTTL:  {"IP_MULTICAST_TTL", solIP, syscall.IP_MULTICAST_TTL, byteOr(0, 1), 1, noteOfMulticast},
	ipPktInfo:       {"IP_PKTINFO", solIP, syscall.IP_PKTINFO, onOrOff, 0, ""},
	ipRecvErr:       {"IP_RECVERR", solIP, syscall.IP_RECVERR, onOrOff, 0, noteOfErrors},
	ipRecvTOS:       {"IP_RECVTOS", solIP, syscall.IP_RECVTOS, onOrOff, 0, ""},
	ipRecvTTL:       {"IP_RECVTTL", solIP, syscall.IP_RECVTTL, onOrOff, 0, ""},
	ipTOS:           {"IP_TOS", solIP, syscall.IP_TOS, lowByte, 0, "The network never marks congestion."},
	ipTTL:           {"IP_TTL", solIP, syscall.IP_TTL, byteOr(1, defaultTTL), defaultTTL, noteOfTTL},

	ipv6DontFrag:      {"IPV6_DONTFRAG", solIPv6, 62, onOrOff, 0, ""},
	ipv6JoinGroup:     {"IPV6_JOIN_GROUP", solIPv6, syscall.IPV6_JOIN_GROUP, noDevice, 0, noteOfGroups},
	ipv6MTU:           {"IPV6_MTU", solIPv6, syscall.IPV6_MTU, nil, 0, ""},
	ipv6MTUDiscover:   {"IPV6_MTU_DISCOVER", solIPv6, syscall.IPV6_MTU_DISCOVER, between(0, 5), 1, ""},
	ipv6MulticastHops: {"IPV6_MULTICAST_HOPS", solIPv6, syscall.IPV6_MULTICAST_HOPS, byteOr(0, 1), 1, noteOfMulticast},
	ipv6MulticastLoop: {"IPV6_MULTICAST_LOOP", solIPv6, syscall.IPV6_MULTICAST_LOOP, between(0, 1), 1, noteOfMulticast},
	ipv6RecvErr:       {"IPV6_RECVERR", solIPv6, syscall.IPV6_RECVERR, onOrOff, 0, "As `IP_RECVERR`."},
	ipv6RecvHopLimit:  {"IPV6_RECVHOPLIMIT", solIPv6, syscall.IPV6_RECVHOPLIMIT, onOrOff, 0, ""},
	ipv6RecvPktInfo:   {"IPV6_RECVPKTINFO", solIPv6, syscall.IPV6_RECVPKTINFO, onOrOff, 0, ""},
	ipv6RecvTClass:    {"IPV6_RECVTCLASS", solIPv6, syscall.IPV6_RECVTCLASS, onOrOff, 0, ""},
	ipv6TClass:        {"IPV6_TCLASS", solIPv6, syscall.IPV6_TCLASS, byteOr(0, 0), 0, "As `IP_TOS`."},
	ipv6UnicastHops: {"IPV6_UNICAST_HOPS", solIPv6, syscall.IPV6_UNICAST_HOPS, byteOr(0, defaultTTL), defaultTTL,
		noteOfTTL},
	ipv6V6Only: {"IPV6_V6ONLY", solIPv6, syscall.IPV6_V6ONLY, onOrOff, 0, ""},

	tcpCork:        {"TCP_CORK", solTCP, syscall.TCP_CORK, onOrOff, 0, ""},
	tcpDeferAccept: {"TCP_DEFER_ACCEPT", solTCP, syscall.TCP_DEFER_ACCEPT, retransmissions, 0, ""},
	tcpFastOpen: {"TCP_FASTOPEN", solTCP, 23, between(0, math.MaxInt32), 0,
		"It has no effect, because no client can use Fast Open."},
	tcpInfo: {"TCP_INFO", solTCP, syscall.TCP_INFO, nil, 0,
		"It has the state, timeouts, round-trip times, queues and byte counts. There is no congestion control."},
	tcpKeepCnt:   {"TCP_KEEPCNT", solTCP, syscall.TCP_KEEPCNT, between(1, 127), 9, ""},
	tcpKeepIdle:  {"TCP_KEEPIDLE", solTCP, syscall.TCP_KEEPIDLE, between(1, 32767), 7200, ""},
	tcpKeepIntvl: {"TCP_KEEPINTVL", solTCP, syscall.TCP_KEEPINTVL, between(1, 32767), 75, ""},
	tcpNoDelay:   {"TCP_NODELAY", solTCP, syscall.TCP_NODELAY, onOrOff, 0, ""},
	tcpQuickAck: {"TCP_QUICKACK", solTCP, syscall.TCP_QUICKACK, onOrOff, 1,
		"Acknowledgments are never delayed, as Linux permits with either value."},
	tcpUserTimeout: {"TCP_USER_TIMEOUT", solTCP, 18, between(0, math.MaxInt32), 0, ""},

	udpSegment: {"UDP_SEGMENT", solUDP, 103, between(0, math.MaxUint16), 0, ""},
}

func anyValue(v int) (int, syscall.Errno) { return v, 0 }
func lowByte(v int) (int, syscall.Errno)  { return v & 0xff, 0 }
func noDevice(int) (int, syscall.Errno)   { return 0, syscall.ENODEV }
func onOrOff(v int) (int, syscall.Errno)  { return oneIf(v != 0), 0 }

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func between(least, most int) converter {
	return func(v int) (int, syscall.Errno) {
		if v < least || v > most {
			return 0, syscall.EINVAL
		}
		return v, 0
	}
}

// byteOr is for an option of one byte, for which -1 stands for the default.
func byteOr(least, initial int) converter {
	return func(v int) (int, syscall.Errno) {
		if v == -1 {
			return initial, 0
		}
		return between(least, math.MaxUint8)(v)
	}
}

// buffer is for the size of a buffer. Linux doubles it, to have room for its own structures.
func buffer(least, most int) converter {
	return func(v int) (int, syscall.Errno) { return max(2*min(int(uint32(v)), most), least), 0 }
}

func lowWater(v int) (int, syscall.Errno) { return max(min(int(uint32(v)), math.MaxInt32), 1), 0 }

// retransmissions rounds seconds up to the time of a retransmission of SYN: 1, 3, 7 and so on.
func retransmissions(seconds int) (int, syscall.Errno) {
	const longest, most = 120, 255
	at := 0
	for n := 0; at < seconds && n < most; n++ {
		at += min(at+1, longest)
	}
	return at, 0
}
