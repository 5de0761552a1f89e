package subnet

import (
	"embed"

	"seedbed.example/internal/base/friend"
)

//go:embed subnet.go
var source embed.FS

func init() { friend.Sources["internal/guest/subnet"] = source }
