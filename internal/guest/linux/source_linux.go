package linux

import (
	"embed"

	"seedbed.example/internal/base/friend"
)

//go:embed *[^t].go *[^s]t.go
var source embed.FS

func init() { friend.Sources["internal/guest/linux"] = source }
