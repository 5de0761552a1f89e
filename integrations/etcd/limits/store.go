package limits

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// values has the values of a run. Each is a label that no other has, and padding. The history has only the labels.
type values struct {
	longest int
	byLabel map[string]string
}

func (v *values) draw(p *sim.Process, label string) string {
	padding := int(p.Rand("length of " + label).N(uint64(v.longest) + 1))
	v.byLabel[label] = label + " " + strings.Repeat("-", padding)
	return v.byLabel[label]
}

func label(value []byte) string {
	before, _, _ := bytes.Cut(value, []byte(" "))
	return string(before)
}

// A store is a client whose operations are in the history.
type store struct {
	world   *sim.World
	process *sim.Process
	client  *clientv3.Client
	values  *values
}

// Do implements [scenarios.Store]. Beside a write, another goroutine may use the same client for other keys.
func (s *store) Do(in history.Input) (out history.Output, err error) {
	var value string
	var beside func(ctx context.Context)
	if in.Value != "" {
		value, beside = s.values.draw(s.process, in.Value), s.drawCall(in.Value)
	}
	s.process.Run(func() {
		if beside != nil {
			go Briefly(beside)
		}
		Briefly(func(ctx context.Context) { out, err = s.do(ctx, in, value) })
	})
	return out, err
}

func (s *store) do(ctx context.Context, in history.Input, value string) (out history.Output, err error) {
	switch in.F {
	case history.Write:
		_, err = s.client.Put(ctx, in.Key, value)
	case history.Delete:
		_, err = s.client.Delete(ctx, in.Key)
	case history.CAS:
		var r *clientv3.TxnResponse
		same := clientv3.Compare(clientv3.Value(in.Key), "=", s.values.byLabel[in.Old])
		if r, err = s.client.Txn(ctx).If(same).Then(clientv3.OpPut(in.Key, value)).Commit(); err == nil {
			out.Applied = r.Succeeded
		}
	default:
		var r *clientv3.GetResponse
		if r, err = s.client.Get(ctx, in.Key); err == nil && len(r.Kvs) > 0 {
			out = history.Output{Value: label(r.Kvs[0].Value), Found: true}
			if string(r.Kvs[0].Value) != s.values.byLabel[out.Value] {
				out.Value += " with other padding"
			}
		}
	}
	return out, err
}

// drawCall returns a call that is not in the history, or nil. Its errors don't matter, since the servers must agree on
// its effect in any case.
func (s *store) drawCall(label string) func(ctx context.Context) {
	draw := s.process.Rand("call beside " + label)
	kind, key := draw.N(8), fmt.Sprint("other/", draw.N(3))
	value := s.values.draw(s.process, label+"b")
	switch kind {
	case 1:
		return func(ctx context.Context) {
			missing := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
			put := clientv3.OpPut(key, value)
			s.client.Txn(ctx).If(missing).Then(put, clientv3.OpPut(key+"/copy", value)).Else(put).Commit()
		}
	case 2:
		return func(ctx context.Context) { s.client.Delete(ctx, key, clientv3.WithPrefix()) }
	case 3:
		seconds, revoke := int64(1+draw.N(5)), draw.N(2) == 1
		return func(ctx context.Context) { s.lease(ctx, "leased/"+label, value, seconds, revoke) }
	}
	return nil
}

// lease writes a key with a new lease, and then renews or revokes that.
func (s *store) lease(ctx context.Context, key, value string, seconds int64, revoke bool) {
	lease, err := s.client.Grant(ctx, seconds)
	if err != nil {
		return
	}
	if _, err := s.client.Put(ctx, key, value, clientv3.WithLease(lease.ID)); err != nil {
		return
	}
	if !revoke {
		s.client.KeepAliveOnce(ctx, lease.ID)
		return
	}
	if _, err := s.client.Revoke(ctx, lease.ID); err != nil {
		return
	}
	if r, err := s.client.Get(ctx, key); err == nil && len(r.Kvs) > 0 {
		s.world.Violate("lease", "key remains", "%s is still there after its lease was revoked", key)
	}
}
