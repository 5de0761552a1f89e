package friend

import "embed"

// Sources has the Go files of the simulated Linux and of the packages that it imports, by their directories. Package
// overlay copies them into the standard library, without the files like this one. The patterns leave out tests.
var Sources = map[string]embed.FS{"internal/base/friend": source}

//go:embed *[^t].go
var source embed.FS
