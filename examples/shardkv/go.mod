module example.com/shardkv

go 1.26.0

require seedbed.example v0.0.0

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/gofrs/flock v0.12.1 // indirect
	golang.org/x/sys v0.26.0 // indirect
	pgregory.net/rapid v1.3.0 // indirect
)

replace seedbed.example => ../..
