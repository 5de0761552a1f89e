package limits

import (
	"context"
	"fmt"
	"io"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"seedbed.example/sim"
)

// An operator makes maintenance calls. Any of them may fail.
type operator struct {
	Cluster
	world   *sim.World
	kinds   []call
	clients []*clientv3.Client // one for each server
	hashes  map[[2]int64]hash  // the first for a revision and a compaction
}

type hash struct {
	server string
	value  uint32
}

func newOperator(w *sim.World, c Cluster) *operator {
	o := &operator{Cluster: c, world: w, hashes: make(map[[2]int64]hash)}
	o.kinds = o.drawKinds()
	return o
}

// operate makes calls at drawn times of the fault phase. It does not wait for them, so they can overlap.
func (o *operator) operate(p *sim.Process) {
	const calls = 60
	for _, name := range o.Names {
		o.clients = append(o.clients, Connect(p, name))
	}
	for i := range time.Duration(calls) {
		draw := p.Rand(fmt.Sprintf("call %d", i+1))
		kind, server, n := o.kinds[draw.N(uint64(len(o.kinds)))], int(draw.N(uint64(len(o.Names)))), int(draw.N(6))
		if kind == nil {
			continue
		}
		at := (i*span + time.Duration(draw.N(uint64(span)))) / calls
		p.Sleep(max(at-p.Elapsed(), 0))
		p.Run(func() { go Briefly(func(ctx context.Context) { kind(ctx, server, n) }) })
	}
}

// A call is made on the server with an index. N, from 0 to 5, chooses its arguments.
type call func(ctx context.Context, server, n int)

// drawKinds returns nil for no call, and a random half of the kinds. One kind can hide the bugs of another, for
// example by committing the backend.
func (o *operator) drawKinds() []call {
	kinds := []call{nil}
	for _, kind := range []struct {
		name string
		call call
	}{
		{"Compact", o.compact}, {"Defragment", o.defragment}, {"Snapshot", o.snapshot}, {"MoveLeader", o.moveLeader},
		{"HashKV", o.hash},
	} {
		if sim.Choose(o.world, "calls of "+kind.name, false, true) {
			kinds = append(kinds, kind.call)
		}
	}
	return kinds
}

// status asks a server for its status on the connection that the operator has; Client.Status would open another.
func (o *operator) status(ctx context.Context, server int) (*pb.StatusResponse, error) {
	return o.maintenance(server).Status(ctx, new(pb.StatusRequest))
}

func (o *operator) maintenance(server int) pb.MaintenanceClient {
	return pb.NewMaintenanceClient(o.clients[server].ActiveConnection())
}

// compact keeps up to two old revisions. In half of the calls it waits until the others are removed from the database.
func (o *operator) compact(ctx context.Context, server, n int) {
	var options []clientv3.CompactOption
	if n%2 == 1 {
		options = append(options, clientv3.WithCompactPhysical())
	}
	if status, err := o.status(ctx, server); err == nil {
		o.clients[server].Compact(ctx, max(status.Header.Revision-int64(n/2), 1), options...)
	}
}

func (o *operator) defragment(ctx context.Context, server, _ int) {
	o.Evidence.defragments(o.Names[server])
	o.maintenance(server).Defragment(ctx, new(pb.DefragmentRequest))
}

func (o *operator) snapshot(ctx context.Context, server, _ int) {
	if r, err := o.clients[server].Snapshot(ctx); err == nil {
		io.Copy(io.Discard, r)
		r.Close()
	}
}

// moveLeader asks each of the others to hand over to a server, since only the leader accepts that.
func (o *operator) moveLeader(ctx context.Context, server, _ int) {
	status, err := o.status(ctx, server)
	for i, client := range o.clients {
		if err == nil && i != server {
			client.MoveLeader(ctx, status.Header.MemberId)
		}
	}
}

// hash compares the hashes of those servers that are at the same revision, and have compacted the same.
func (o *operator) hash(ctx context.Context, _, _ int) {
	for i, name := range o.Names {
		r, err := o.maintenance(i).HashKV(ctx, new(pb.HashKVRequest))
		if err != nil {
			continue
		}
		revisions := [2]int64{r.Header.Revision, r.CompactRevision}
		if first, known := o.hashes[revisions]; !known {
			o.hashes[revisions] = hash{name, r.Hash}
		} else if first.value != r.Hash {
			o.world.Violate("hash", "hashes differ",
				"at revision %d, compacted at %d, %s has the hash %x, but %s had %x",
				revisions[0], revisions[1], name, r.Hash, first.server, first.value)
		}
	}
}
