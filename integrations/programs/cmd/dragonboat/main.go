// Command dragonboat is one of three replicas of a key-value store. GET /KEY reads, and PUT /KEY writes.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/statemachine"
)

const shard = 1

var (
	id    = flag.Uint64("id", 1, "the position of this replica in -hosts, from 1")
	hosts = flag.String("hosts", "localhost", "the hosts of all replicas, with commas between them")
)

func main() {
	flag.Parse()
	host, err := start()
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("GET /{key}", func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), time.Second)
		defer cancel()
		value, err := host.SyncRead(ctx, shard, r.PathValue("key"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprint(w, value)
	})
	http.HandleFunc("PUT /{key}", func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), time.Second)
		defer cancel()
		value, err := io.ReadAll(r.Body)
		if err == nil {
			command := fmt.Appendf(nil, "%s/%s", r.PathValue("key"), value)
			_, err = host.SyncPropose(ctx, host.GetNoOPSession(shard), command)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}

func start() (*dragonboat.NodeHost, error) {
	members := make(map[uint64]string)
	for i, name := range strings.Split(*hosts, ",") {
		members[uint64(i+1)] = name + ":7000"
	}
	// The defaults are for thousands of shards: 16 databases with gigabytes of buffers, and over 100 workers.
	expert := config.GetDefaultExpertConfig()
	expert.LogDB = config.GetTinyMemLogDBConfig()
	expert.LogDB.Shards = 1
	expert.Engine = config.EngineConfig{
		ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 1, CloseShards: 1,
	}
	host, err := dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir: "/data", RTTMillisecond: 50, RaftAddress: members[*id], Expert: expert,
	})
	if err != nil {
		return nil, err
	}
	replica := config.Config{
		ShardID: shard, ReplicaID: *id, ElectionRTT: 10, HeartbeatRTT: 1, CheckQuorum: true,
		SnapshotEntries: 10, CompactionOverhead: 5,
	}
	newStore := func(_, _ uint64) statemachine.IStateMachine { return store{} }
	return host, host.StartReplica(members, false, newStore, replica)
}

// A store is the state machine. Its commands are "KEY/VALUE".
type store map[string]string

func (s store) Update(e statemachine.Entry) (statemachine.Result, error) {
	key, value, _ := strings.Cut(string(e.Cmd), "/")
	s[key] = value
	return statemachine.Result{}, nil
}

func (s store) Lookup(key any) (any, error) { return s[key.(string)], nil }

func (s store) SaveSnapshot(w io.Writer, _ statemachine.ISnapshotFileCollection, _ <-chan struct{}) error {
	return json.NewEncoder(w).Encode(s)
}

func (s store) RecoverFromSnapshot(r io.Reader, _ []statemachine.SnapshotFile, _ <-chan struct{}) error {
	clear(s)
	return json.NewDecoder(r).Decode(&s)
}

func (s store) Close() error { return nil }
