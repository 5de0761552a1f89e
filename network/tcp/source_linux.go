package tcp

import (
	"embed"

	"seedbed.example/internal/base/friend"
)

//go:embed *[^t].go *[^s]t.go *[^e]st.go
var source embed.FS

func init() { friend.Sources["network/tcp"] = source }
