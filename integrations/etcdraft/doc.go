// Package etcdraft tests etcd's Raft library: a replicated key-value store on it, as state machines, which run
// several times faster than machines.
//
// The library has had four import paths and two forms of messages. Each has its own module, whose go.mod names the
// version under test, with an adapter:
//
//	coreos  github.com/coreos/etcd/raft, 3.0 to 3.3
//	etcd34  go.etcd.io/etcd/raft, 3.4
//	etcd35  go.etcd.io/etcd/raft/v3, 3.5
//	raft36  go.etcd.io/raft/v3, up to 3.6
//	raft37  go.etcd.io/raft/v3, from 3.7 on
package etcdraft
