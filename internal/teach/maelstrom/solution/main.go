// Command solution is a node for each of Maelstrom's workloads. Its first argument is the workload, and a second one
// injects a bug. It uses only the standard library.
//
//	seedbed maelstrom test -w broadcast --bin ./internal/teach/maelstrom/solution -- broadcast no-retry
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"sync/atomic"
	"time"
)

// bug is the name of the injected bug, "" for none.
var bug string

func main() {
	solutions := map[string]func(*node){
		"echo": echo, "unique-ids": uniqueIDs, "broadcast": broadcast, "g-set": growOnlySet,
		"g-counter": counter, "pn-counter": counter, "kafka": kafka, "lin-kv": proxy,
		"txn-rw-register": availableTransactions, "txn-list-append": serialTransactions,
	}
	if len(os.Args) < 2 || solutions[os.Args[1]] == nil {
		log.Fatal("want a workload as the first argument")
	}
	bug = strings.Join(os.Args[2:], " ")
	n := newNode()
	solutions[os.Args[1]](n)
	n.run()
}

func echo(n *node) {
	n.handle("echo", func(m *message) fields {
		switch bug {
		case "wrong-echo":
			return fields{"echo": "hello"}
		case "extra-field":
			return fields{"echo": m.Body.Echo, "from": n.id}
		case "log-on-stdout":
			fmt.Println("got an echo")
		case "wrong-dest":
			n.send("n99", fields{"type": "hello"})
		case "panic":
			var seen map[string]bool
			//lint:ignore SA5000 this is the bug
			seen[m.Src] = true
		case "exit":
			log.Fatal("out of ideas")
		case "flood":
			for range 50 {
				n.send(n.others()[0], fields{"type": "echo"})
			}
		case "loop":
			for {
				_, cancel := context.WithTimeout(context.Background(), time.Second)
				cancel()
			}
		case "deadlock":
			n.Lock()
			n.Lock()
		}
		return fields{"echo": m.Body.Echo}
	})
}

func uniqueIDs(n *node) {
	var last atomic.Int64
	unguarded := 0
	n.handle("generate", func(*message) fields {
		switch bug {
		case "clock":
			return fields{"id": time.Now().UnixMilli()}
		case "race":
			unguarded++
			return fields{"id": fmt.Sprint(n.id, "-", unguarded)}
		case "needs-a-peer":
			if _, ok := n.call(n.others()[0], fields{"type": "ping"}); !ok {
				return failure(temporarilyUnavailable)
			}
		}
		return fields{"id": fmt.Sprint(n.id, "-", last.Add(1))}
	})
	n.handle("ping", func(*message) fields { return fields{} })
}
