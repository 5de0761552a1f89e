// Package peer has programs that tests run both as machines and as binaries.
package peer

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

// Main runs the program with a name.
func Main(name string) {
	map[string]func(){"count": count, "resolve": resolve, "lease": lease, "identify": identify, "locate": locate}[name]()
}

// count answers each line with the number of lines so far.
func count() {
	listener, err := net.Listen("tcp", ":7000")
	total := 0
	for err == nil {
		var conn net.Conn
		conn, err = listener.Accept()
		go func() {
			lines := bufio.NewScanner(conn)
			for lines.Scan() {
				total++
				fmt.Fprintln(conn, total)
			}
			fmt.Println(errors.Unwrap(lines.Err()))
		}()
	}
	panic(err)
}

// resolve looks up names at 0.5 s, 1.5 s and 2.5 s, or later if that takes time.
func resolve() {
	start := time.Now()
	for i := range time.Duration(3) {
		time.Sleep(i*time.Second + time.Second/2 - time.Since(start))
		_, own := net.LookupHost("asker")
		began := time.Now()
		addresses, err := net.LookupHost("server")
		if e, ok := errors.AsType[*net.DNSError](err); ok {
			fmt.Println(own, e.Err, e.IsTemporary, e.IsNotFound)
			continue
		}
		names, _ := net.LookupAddr("10.0.0.1")
		fmt.Println(own, len(addresses), names, time.Since(began).Round(time.Second))
	}
}

// identify prints its address as its interface and its own name have it, and then counts.
func identify() {
	eth0, _ := net.InterfaceByName("eth0")
	own, _ := eth0.Addrs()
	named, _ := net.ResolveIPAddr("ip4", "server")
	fmt.Println(own[0], named)
	count()
}

// locate looks up the server at 0.5 s, 1.5 s and 2.5 s, and then connects to each address that it has got.
func locate() {
	var addresses []string
	time.Sleep(time.Second / 2)
	for range 3 {
		address, err := net.ResolveTCPAddr("tcp4", "server:7000")
		if e, ok := errors.AsType[*net.DNSError](err); ok {
			fmt.Println(e.Err, e.IsNotFound)
		} else {
			addresses = append(addresses, address.String())
		}
		time.Sleep(time.Second)
	}
	for _, address := range addresses {
		began := time.Now()
		_, err := net.Dial("tcp", address)
		fmt.Println(address, errors.Unwrap(err), time.Since(began).Round(time.Second))
	}
}

var mu sync.Mutex

// lease checks a lease and then acts on it, once, among many heartbeats.
func lease() {
	go func() {
		for range 20 {
			lock()
			time.Sleep(time.Millisecond)
		}
	}()
	time.Sleep(200 * time.Millisecond)
	checked := time.Now()
	act()
	if time.Since(checked) > 100*time.Millisecond {
		panic("the lease has expired")
	}
}

func act() { lock() }

func lock() {
	mu.Lock()
	defer mu.Unlock()
}
