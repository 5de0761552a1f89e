module seedbed.example/integrations/etcdraft/coreos

go 1.26.0

require (
	github.com/coreos/etcd v3.3.27+incompatible
	seedbed.example v0.0.0
	seedbed.example/integrations/etcdraft v0.0.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/gofrs/flock v0.13.2 // indirect
	github.com/gogo/protobuf v1.3.2 // indirect
	github.com/golang/protobuf v1.5.4 // indirect
	golang.org/x/sys v0.51.0 // indirect
	google.golang.org/protobuf v1.33.0 // indirect
	pgregory.net/rapid v1.3.0 // indirect
)

replace (
	seedbed.example => ../../..
	seedbed.example/integrations/etcdraft => ..
)
