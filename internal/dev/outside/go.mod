module seedbed.example/internal/dev/outside

go 1.26.0
