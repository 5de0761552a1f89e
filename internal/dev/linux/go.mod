module seedbed.example/internal/dev/linux

go 1.26.0

require (
	golang.org/x/sys v0.51.0
	seedbed.example v0.0.0
)

replace seedbed.example => ../../..
