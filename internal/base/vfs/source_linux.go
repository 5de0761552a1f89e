package vfs

import (
	"embed"

	"seedbed.example/internal/base/friend"
)

//go:embed *[^t].go
var source embed.FS

func init() { friend.Sources["internal/base/vfs"] = source }
