//seedbed:allow it looks for a program of the computer

// Package redis adds a real Redis or Valkey server to a world.
//
//	redis.Add(w, "redis", "appendonly yes", "appendfsync always")
//	w.Program("api", sim.Command{Package: "./cmd/api", Env: []string{"REDIS_URL=redis://redis:6379"}})
//
// The server is the one that is installed on this computer, unchanged. It runs on the simulated disk, network and clock,
// and gets the same faults as any program. It needs linux/amd64 and a C compiler. The variable SEEDBED_REDIS names
// another executable than redis-server or valkey-server in the PATH. No existing server or data is ever used.
//
// docs/reference/redis.md has an example with replicas and Sentinel.
package redis

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing/fstest"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/sim"
)

// Add adds a server with a name, which listens on port 6379. Each setting is one or more lines of redis.conf. All others
// have their defaults, except that protected mode is off. Whatever the settings say, the server has its files in
// /var/lib/redis, logs to the trace, and does not become a daemon.
func Add(w *sim.World, name string, settings ...string) sim.NodeID {
	return add(w, name, command(w, settings))
}

// AddSentinel adds a Sentinel, which listens on port 26379. Each setting is a line of sentinel.conf, in which servers may
// be given by their names.
func AddSentinel(w *sim.World, name string, settings ...string) sim.NodeID {
	c := command(w, append([]string{"sentinel resolve-hostnames yes"}, settings...))
	c.Args = append(c.Args, "--sentinel")
	return add(w, name, c)
}

func add(w *sim.World, name string, c sim.Command) sim.NodeID {
	id := w.Program(name, c)
	ability.Grant((*engine.World)(w), id, ability.Stock)
	return id
}

// command has the settings in a file, and not in arguments, since a failover rewrites them for the next start.
func command(w *sim.World, settings []string) sim.Command {
	const directory = "var/lib/redis"
	executable, err := find()
	if err != nil {
		host.Of((*engine.World)(w)).Prepare(func() error { return err }) // which ends the run with it
	}

	// Later lines replace earlier ones. The last ones suit the machine, whatever a file from production says.
	lines := slices.Concat([]string{"protected-mode no"}, settings, []string{"dir /" + directory, "daemonize no", `logfile ""`})
	text := strings.Join(lines, "\n") + "\n"
	return sim.Command{
		Executable: executable,
		Args:       []string{"/" + directory + "/redis.conf"},
		Files: fstest.MapFS{
			directory + "/redis.conf": {Data: []byte(text)},
			"etc/gai.conf":            {Data: []byte(preferIPv4)},
		},
	}
}

// preferIPv4 is a setting of glibc. Each machine has both kinds of address, and a Sentinel that connects with both keeps
// announcing itself now with one and now with the other.
const preferIPv4 = "precedence ::ffff:0:0/96 100\n"

const variable = "SEEDBED_REDIS"

// find returns the executable as a command names it. Reports show that, so it is no path unless it must be.
func find() (string, error) {
	chosen := os.Getenv(variable)
	if chosen != "" {
		if _, err := exec.LookPath(chosen); err != nil {
			return "", fmt.Errorf("%s must name the executable of Redis or Valkey, such as /opt/redis/bin/redis-server: %w",
				variable, err)
		}
		return chosen, nil
	}
	for _, name := range []string{"redis-server", "valkey-server"} {
		if _, err := exec.LookPath(name); err == nil {
			return name, nil
		}
	}
	if runtime.GOARCH != "amd64" { // installing one would not help
		return "", errors.New("a real Redis or Valkey runs in a simulation only on linux/amd64: run this test there, or use " +
			"miniredis, which docs/reference/stand-ins.md describes")
	}
	return "", errors.New(`neither Redis nor Valkey is installed. Install one, for example with "apt-get install redis-server" ` +
		`or "conda install -c conda-forge valkey-server". No server needs to run. If it is not in your PATH, set ` +
		variable + " to its executable")
}
