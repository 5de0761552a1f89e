package limits

import (
	"context"
	"log"
	"os"
	"slices"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"

	"seedbed.example/scenarios"
)

// A server is the program of one machine.
type server struct {
	Cluster
	name     string
	settings Settings
	changes  *scenarios.Replicas
}

func (s server) serve() {
	s.Evidence.starts(s.name)
	config := s.Configure(s.name, s.Names, s.settings)
	s.settings.apply(config)
	if _, err := os.Stat(config.Dir); err != nil {
		// New members that start at the same moment wait two seconds for each other's answers.
		time.Sleep(time.Duration(slices.Index(s.Names, s.name)) * 10 * time.Millisecond)
	}
	etcd, err := embed.StartEtcd(config)
	if err != nil {
		log.Fatal(err)
	}
	go s.report(v3client.New(etcd.Server))
	select {
	case err := <-etcd.Err():
		log.Fatal(err)
	case <-etcd.Server.StopNotify():
		log.Fatal("the server has stopped")
	}
}

// report watches the server from inside its process, and reports the change of each revision that it still has.
func (s server) report(local *clientv3.Client) {
	for next := int64(2); ; time.Sleep(10 * time.Millisecond) {
		for r := range local.Watch(context.Background(), "", clientv3.WithPrefix(), clientv3.WithRev(next)) {
			next = max(next, r.CompactRevision+1)
			for events := r.Events; len(events) > 0; { // a response has only whole revisions
				revision := events[0].Kv.ModRevision
				var parts []string
				for ; len(events) > 0 && events[0].Kv.ModRevision == revision; events = events[1:] {
					parts = append(parts, describe(events[0]))
				}
				change := strings.Join(parts, ", ")
				s.Evidence.applies(s.name, revision, change)
				s.changes.Applied(s.name, uint64(revision), change)
				next = revision + 1
			}
		}
	}
}

func describe(e *clientv3.Event) string {
	if e.Type == clientv3.EventTypeDelete {
		return "delete " + string(e.Kv.Key)
	}
	return "put " + string(e.Kv.Key) + " " + label(e.Kv.Value)
}
