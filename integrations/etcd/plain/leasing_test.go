package plain

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/leasing"
)

// These tests belong to docs/findings/etcd-leasing.md.

// cache returns a KV that caches the keys it reads.
func cache(t *testing.T, client *clientv3.Client) clientv3.KV {
	kv, stop, err := leasing.NewKV(client, "/leases/")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return kv
}

// get returns the value of a key, or nil.
func get(t *testing.T, kv clientv3.KV) any {
	t.Helper()
	r, err := kv.Get(t.Context(), "key")
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Kvs) == 0 {
		return nil
	}
	return string(r.Kvs[0].Value)
}

// check checks that a cached value is wrong.
func check(t *testing.T, client, cached clientv3.KV, want any) {
	t.Helper()
	if got := get(t, client); got != want {
		t.Fatalf("the server has %v instead of %v", got, want)
	}
	if got := get(t, cached); got == want {
		t.Errorf("got %v: the bug is fixed, so its page must change", got)
	}
}

func TestLeasingMissesDeletions(t *testing.T) {
	address := serve(t)
	client := connect(t, address)
	first, second := cache(t, client), cache(t, connect(t, address))
	put(t, first, "key", "value")
	get(t, first)
	if _, err := second.Delete(t.Context(), "key", clientv3.WithFromKey()); err != nil {
		t.Fatal(err)
	}
	check(t, client, first, nil)
}

func TestLeasingMissesExpiry(t *testing.T) {
	client := connect(t, serve(t))
	kv := cache(t, client)
	get(t, kv)
	lease, err := client.Grant(t.Context(), 60)
	if err != nil {
		t.Fatal(err)
	}
	put(t, kv, "key", "value", clientv3.WithLease(lease.ID))
	if _, err := client.Revoke(t.Context(), lease.ID); err != nil { // as when it expires
		t.Fatal(err)
	}
	check(t, client, kv, nil)
}

func TestLeasingForgetsValue(t *testing.T) {
	client := connect(t, serve(t))
	kv := cache(t, client)
	put(t, kv, "key", "value")
	get(t, kv)
	put(t, kv, "key", "", clientv3.WithIgnoreValue())
	check(t, client, kv, "value")
}

func TestLeasingComparesMissingKeys(t *testing.T) {
	client := connect(t, serve(t))
	kv := cache(t, client)
	get(t, kv)
	isValue, read := clientv3.Compare(clientv3.Value("key"), "=", "value"), clientv3.OpGet("key")
	if r, err := client.Txn(t.Context()).If(isValue).Then(read).Commit(); err != nil || r.Succeeded {
		t.Fatalf("the server answers %v, %v", r, err)
	}
	if r, err := kv.Txn(t.Context()).If(isValue).Then(read).Commit(); err != nil || !r.Succeeded {
		t.Errorf("got %v, %v: the bug is fixed, so its page must change", r, err)
	}
}
