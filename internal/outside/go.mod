module seedbed.example/internal/outside

go 1.26.0
