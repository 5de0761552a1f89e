// Package files uses files in the same way on a machine and in a program. It knows nothing of Seedbed.
package files

import (
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// Use does what its argument says, and then waits for ever.
func Use(how string) {
	before, _ := os.ReadFile("/f")
	f, _ := os.OpenFile("/f", os.O_RDWR|os.O_CREATE, 0o644)
	switch how {
	case "serve": // it never syncs what it appends
		fmt.Printf("found %q\n", before)
		f.Sync()
		f.WriteAt([]byte("x"), int64(len(before)))
		fmt.Println("written")
		listener, _ := net.Listen("tcp", ":80")
		for {
			c, _ := listener.Accept()
			go io.Copy(c, c)
		}
	case "retry":
		time.Sleep(time.Second)
		results := make(chan error)
		for err := io.EOF; err != nil; err = <-results {
			go func() {
				_, err := f.WriteString("x")
				results <- err
			}()
		}
		fmt.Println("written at", time.Now().Round(time.Second/2).Format("5.0"))
	case "calls":
		f.WriteString("old")
		for range 2 {
			time.Sleep(time.Second)
			_, err := f.WriteAt(make([]byte, 10000), 0)
			_, again := f.WriteAt([]byte("new"), 0)
			_, read := f.ReadAt(make([]byte, 1), 0)
			info, _ := f.Stat()
			fmt.Println(err, again, read, os.Mkdir(fmt.Sprint("/", time.Now().Second()), 0o755), info.Size())
		}
	case "map", "map and sleep":
		f.Truncate(2 * 4096)
		m, _ := syscall.Mmap(int(f.Fd()), 0, 2*4096, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
		fmt.Println("found", m[0])
		for page := range 2 {
			m[page*4096] = 7
			if how == "map" {
				f.Stat()
			} else {
				time.Sleep(time.Second / 10)
			}
			fmt.Println("stored into page", page)
			time.Sleep(time.Second)
		}
	}
	for {
		time.Sleep(time.Second)
	}
}
