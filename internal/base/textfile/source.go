package textfile

import "embed"

// Source has the other files of this package. The changed package testing reads schedules with a copy of them.
//
//go:embed textfile.go utf16.go
var Source embed.FS
