// Program does what its first argument says. It knows nothing of Seedbed.
package main

import (
	"bufio"
	"bytes"
	"crypto/fips140"
	cryptorand "crypto/rand"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"runtime/debug"
	"strconv"
	"sync"
	"syscall"
	"time"

	"seedbed.example/sim/machinetest/testdata/counter"
	"seedbed.example/sim/machinetest/testdata/files"
	"seedbed.example/sim/machinetest/testdata/peer"
)

var (
	version = "1" // set by -ldflags
	started = time.Now()
	id      = rand.Uint64()
	lives   = 0
	jobs    = make(chan func())
	heap, _ = syscall.Mmap(-1, 0, 4096, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANON)
)

func init() {
	go func() {
		for job := range jobs {
			job()
		}
	}()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	log.SetFlags(0)
	lives++
	heap[0]++
	runtime.MemProfileRate++
	switch args := os.Args[2:]; os.Args[1] {
	case "start":
		host, _ := os.Hostname()
		jobs <- func() {
			fmt.Println(os.Args, host, os.Getenv("ZONE"), os.Getenv("GOMAXPROCS"), version, lives, heap[0], started.Second())
			fmt.Printf("id %x at %p\n", id, heap)
		}
		select {}
	case "counter":
		counter.Main()
	case "copy":
		text, err := os.ReadFile(args[0])
		check(err)
		os.Stdout.Write(text)
		io.Copy(os.Stdout, os.Stdin)
		check(os.WriteFile(args[0], []byte("changed\n"), 0o644))
	case "sleep":
		time.Sleep(time.Second)
	case "exit":
		println("leaving with", args[0])
		code, _ := strconv.Atoi(args[0])
		os.Exit(code)
	case "serve":
		serve(len(args) > 0)
	case "peer":
		peer.Main(args[0])
	case "term":
		term(args[0])
	case "files":
		files.Use(args[0])
	case "memory":
		memory()
	case "panic":
		fmt.Print("about to fail")
		var m map[int]int
		m[0]++
	case "allocate":
		fmt.Println("about to allocate")
		fmt.Println(len(make([]byte, lives<<47)))
	case "ticks":
		for now := range time.Tick(10 * time.Millisecond) {
			check(os.WriteFile("/now", []byte(now.String()), 0o644))
		}
	case "spin":
		spin()
	case "yield":
		for {
			runtime.Gosched()
		}
	case "calls":
		for {
			os.Getpid()
		}
	case "overflow":
		debug.SetMaxStack(1 << 20)
		descend()
	case "unlock":
		new(sync.Mutex).Unlock()
	case "print":
		count, _ := strconv.Atoi(args[0])
		for i := range count {
			println("this is line", i)
		}
		os.Exit(1)
	case "random":
		fmt.Println(fips140.Enabled(), cryptorand.Text())
	case "deadlock":
		var mu sync.Mutex
		mu.Lock()
		time.AfterFunc(time.Hour, func() {})
		mu.Lock()
	case "exec":
		check(os.WriteFile("/tool", nil, 0o755))
		exec.Command("/tool").Run()
	}
}

func descend() int { return len(fmt.Sprint(lives)) + descend() }

//go:noinline
func spin() {
	for {
	}
}

// serve keeps one value in a file. It answers each line with the value, after storing the line unless it is empty.
func serve(careless bool) {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	go func() {
		fmt.Println("version", version, "got", <-stop)
		os.Exit(0)
	}()
	check(os.WriteFile("/rate", fmt.Append(nil, runtime.MemProfileRate), 0o644)) // is part of the hash
	listener, err := net.Listen("tcp", ":7000")
	check(err)
	var mu sync.Mutex
	for {
		conn, err := listener.Accept()
		check(err)
		go func() {
			defer conn.Close()
			conn.SetDeadline(time.Now().Add(time.Second))
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				mu.Lock()
				if len(lines.Bytes()) > 0 {
					store(lines.Bytes(), careless)
				}
				value, _ := os.ReadFile("/value")
				syscall.Sync()
				mu.Unlock()
				buffers := net.Buffers{value, []byte("\n")}
				buffers.WriteTo(conn)
			}
		}()
	}
}

func store(value []byte, careless bool) {
	f, err := os.Create("/new")
	check(err)
	_, err = f.Write(value)
	check(err)
	check(f.Sync())
	check(f.Close())
	check(os.Rename("/new", "/value"))
	if careless {
		time.AfterFunc(100*time.Millisecond, func() { os.Remove("/value") })
	}
}

// memory makes calls whose memory is large, on the stack, or behind other pointers.
func memory() {
	large := make([]byte, 9<<20)
	for i := range large {
		large[i] = byte(i / 4099)
	}
	check(os.WriteFile("/large", large, 0o644))
	back, err := os.ReadFile("/large")
	check(err)
	fmt.Println("file", bytes.Equal(large, back))

	f, err := os.OpenFile("/large", os.O_RDWR, 0)
	check(err)
	mapped, err := syscall.Mmap(int(f.Fd()), 0, len(large), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	check(err)
	copy(mapped[5000:], "mapped")
	var small [6]byte
	_, err = f.ReadAt(small[:], 5000)
	check(err)
	fmt.Println(string(small[:]), bytes.Equal(mapped[6000:], large[6000:]))

	pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_DGRAM, 0)
	check(err)
	time.AfterFunc(time.Second, func() { check(syscall.Sendmsg(pair[0], []byte("stacks"), nil, nil, 0)) })
	var onStack [16]byte
	n, _, _, _, err := syscall.Recvmsg(pair[1], onStack[:], nil, 0) // blocks in the kernel
	check(err)
	fmt.Println(string(onStack[:n]))

	r, w, err := os.Pipe()
	check(err)
	r.SetReadDeadline(time.Now().Add(time.Second))
	_, err = r.Read(back)
	fmt.Println(os.IsTimeout(err), time.Since(started).Round(time.Second))
	r.SetReadDeadline(time.Time{})
	go func() { w.Write(large); w.Close() }()
	back, err = io.ReadAll(r)
	fmt.Println("pipe", bytes.Equal(large, back), err)
}
