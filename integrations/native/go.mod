module seedbed.example/integrations/native

go 1.26.0

require (
	github.com/mattn/go-sqlite3 v1.14.55
	seedbed.example v0.0.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/gofrs/flock v0.13.2 // indirect
	github.com/google/go-cmp v0.7.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	pgregory.net/rapid v1.3.0 // indirect
)

replace seedbed.example => ../..

tool seedbed.example/cmd/simtest
