//go:build linux

package outside

import (
	"path/filepath"
	"testing"
)

// confirmTornLog exports the disk of the failure that examples/logstore has saved, and starts the server on it without
// Seedbed.
func confirmTornLog(t *testing.T) {
	disks := filepath.Join(emptyDirectory(t), "disks")
	run(t, clone(), "SEEDBED_DISKS="+disks+" go tool simtest -C examples/logstore", 1, "log corrupt", "Disks:")
	run(t, disks, `[ -z "$(find . -path '*/proc/*')" ]`, 0)

	// The server is unchanged, except that it looks for its log below the working directory, and would not listen if
	// it got that far.
	server := emptyDirectory(t)
	write(t, filepath.Join(server, "main.go"), "package main\n\nfunc main() { Main() }\n")
	run(t, server, "example="+clone()+`/examples/logstore
		sed 's/^package .*/package main/; s|"/var/lib|"var/lib|; s/":8080"/"no port"/' $example/store.go >store.go
		cp $example/go.* .
		go mod edit -replace seedbed.example=`+clone()+`
		go build -o store .`, 0)
	run(t, disks, "cd */crash-*/ && "+server+"/store", 1, "log corrupt")
	run(t, emptyDirectory(t), server+"/store", 1, "missing port")
}
