//go:build amd64 || arm64

package overlay

import _ "seedbed.example/internal/guest/linux" // the overlay has a copy of it
