// Package memberlist tests hashicorp/memberlist: after all faults, does each server know all others, and their newest metadata?
package memberlist

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"

	"seedbed.example/internal/released"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

var servers = []string{"server1", "server2", "server3", "server4"}

func TestMembersFindEachOther(t *testing.T) {
	released.Run(t, 100, func(w *sim.World) scenarios.Setup {
		for _, name := range servers {
			w.Machine(name, func() { serve(name) })
		}
		return scenarios.Setup{
			Workload: scenarios.Workload{Client: use},
			Faults:   "crash",
			Core:     len(servers),
			Bound:    2 * time.Minute,
		}
	})
}

// A delegate sends the metadata of its server to the other members.
type delegate struct{ meta atomic.Value }

func (d *delegate) NodeMeta(int) []byte           { return []byte(d.meta.Load().(string)) }
func (*delegate) NotifyMsg([]byte)                {}
func (*delegate) GetBroadcasts(int, int) [][]byte { return nil }
func (*delegate) LocalState(bool) []byte          { return nil }
func (*delegate) MergeRemoteState([]byte, bool)   {}

// serve is the main function of a server. It answers HTTP requests with what it knows of the members. A request with a query changes its metadata
// first.
func serve(name string) {
	addresses, err := net.LookupHost(name)
	if err != nil {
		log.Fatal(err)
	}
	config := memberlist.DefaultLANConfig()
	config.Name, config.LogOutput = name, io.Discard
	config.AdvertiseAddr = addresses[0] // else it runs /sbin/ip to find out
	var own delegate
	own.meta.Store(time.Now().Format(time.TimeOnly + ".000000000"))
	config.Delegate = &own
	members, err := memberlist.Create(config)
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for ; ; time.Sleep(time.Second) {
			if members.NumMembers() < len(servers) {
				members.Join(servers) // fails while the others are down
			}
		}
	}()
	log.Fatal(http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery != "" {
			own.meta.Store(r.URL.RawQuery)
			members.UpdateNode(time.Second) // the others may get it later
		}
		all := members.Members()
		slices.SortFunc(all, func(a, b *memberlist.Node) int { return strings.Compare(a.Name, b.Name) })
		for _, m := range all {
			meta := m.Meta // m belongs to the library
			if m.Name == name {
				meta = own.NodeMeta(0)
			}
			fmt.Fprintln(w, m.Name, string(meta))
		}
	})))
}

// use changes the metadata of servers while there are faults. Then it waits until all servers give the same answer, with all members. The test
// fails if that takes too long.
func use(c *scenarios.Client) {
	c.Each(func(i int) {
		ask(c, fmt.Sprintf("%s/?%d.%d", servers[c.Rand("server").N(uint64(len(servers)))], c.Number, i+1))
	})
	for c.AwaitHeal(); !agreed(c); {
		c.Sleep(time.Second)
	}
}

func agreed(c *scenarios.Client) bool {
	all := ask(c, servers[0])
	for _, name := range servers[1:] {
		if ask(c, name) != all {
			return false
		}
	}
	return strings.Count(all, "\n") == len(servers)
}

// ask returns the answer to an HTTP request, or "".
func ask(c *scenarios.Client, url string) (answer string) {
	c.Run(func() {
		response, err := (&http.Client{Timeout: time.Second}).Get("http://" + url)
		if err != nil {
			return
		}
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body)
		answer = string(text)
	})
	return answer
}
