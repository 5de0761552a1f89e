module seedbed.example/internal/dev/linux

go 1.26.0

require (
	github.com/google/go-cmp v0.7.0
	golang.org/x/sys v0.51.0
	seedbed.example v0.0.0
)

require github.com/gofrs/flock v0.12.1 // indirect

replace seedbed.example => ../../..
