// Package habits has what servers do too often, or without end. It knows nothing of Seedbed.
package habits

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"
)

var pages []string

// Main does what its first argument says.
func Main() {
	log.SetFlags(0)
	switch os.Args[1] {
	case "allocates":
		for {
			pages = append(pages, strings.Repeat("x", 256<<10))
		}
	case "starts goroutines":
		for {
			go time.Sleep(time.Hour)
		}
	case "logs":
		for {
			log.Print("trying again")
		}
	case "logs and sleeps":
		for {
			log.Print("trying again")
			time.Sleep(10 * time.Microsecond)
		}
	case "reads the clock":
		for !time.Now().IsZero() {
		}
	case "fills a file":
		file, _ := os.Create("/tmp/file")
		for block := make([]byte, 1<<20); ; {
			file.Write(block)
		}
	case "has a ballast":
		ballast := make([]byte, 4<<30)
		for range 2000 {
			pages = []string{strings.Repeat("x", 256<<10)}
		}
		fmt.Println("done", ballast[0])
	case "polls":
		poll()
	case "counts ticks":
		countTicks()
	case "sleeps":
		for {
			time.Sleep(50 * time.Microsecond)
		}
	case "hangs":
		hang()
	case "init":
		os.MkdirAll("/net/a/data", 0o755)
		os.WriteFile("/net/a/key", fmt.Append(nil, os.Getpid() > 0, time.Now().Year()), 0o600)
	case "shows":
		key, err := os.ReadFile("/key")
		info, _ := os.Stat("/key")
		_, missing := os.Stat("/data")
		fmt.Println(string(key), err, info.Mode(), missing)
	default:
		log.Fatal("no such habit")
	}
}

// poll has a fast ticker that does nothing, and says when a slow timer fires.
func poll() {
	var polls atomic.Int64
	go func() {
		for range time.Tick(100 * time.Microsecond) {
			polls.Add(1)
		}
	}()
	began := time.Now()
	for range 3 {
		time.Sleep(1234 * time.Millisecond)
		fmt.Println(time.Since(began).Round(100 * time.Microsecond))
	}
	select {}
}

// countTicks measures time as a timing wheel does.
func countTicks() {
	began, ticks := time.Now(), 0
	for range time.Tick(time.Millisecond) {
		if ticks++; ticks == 2000 {
			fmt.Println(time.Since(began).Round(200 * time.Millisecond)) // a goroutine that pauses misses some
			return
		}
	}
}

// hang stays up but is of no use after ten seconds, in its first life.
func hang() {
	_, first := os.Stat("/tmp/mark")
	os.WriteFile("/tmp/mark", nil, 0o644)
	began := time.Now()
	log.Fatal(http.ListenAndServe(":80", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if first != nil && time.Since(began) > 10*time.Second {
			select {}
		}
	})))
}
