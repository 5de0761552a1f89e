module seedbed.example/internal/dev/release

go 1.26.0

require golang.org/x/mod v0.44.0
