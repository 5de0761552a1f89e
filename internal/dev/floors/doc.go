// Package floors has benchmarks of etcd's raft, for comparison with Seedbed's
// own Raft. It is a separate module, so that users of Seedbed do not depend on
// etcd.
package floors
