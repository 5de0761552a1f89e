package pgserver

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A Config describes the database with which each run starts.
type Config struct {
	User, Password, Database string
	Settings                 map[string]string // with names in lower case

	// These make the schema, in this order. The functions may be nil.
	Migrations []Script
	Simulate   func(*Server) error // uses the server as a run does, and ends all its sessions
	Schema     string
	Migrate    func(url string) error
	MigrateID  string // differs between functions that do different things

	Temporary bool // the server is made for one run, and removed after it
}

// A Script is SQL for psql.
type Script struct{ Name, Text string }

type key [sha256.Size]byte

func (c *Config) key() key {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %q %q %q %q %q", chosenDirectory(), c.User, c.Password, c.Database, c.Settings, c.MigrateID, c.Schema)
	for _, script := range c.Migrations {
		fmt.Fprint(h, len(script.Text), " ", script.Text)
	}
	if c.Temporary {
		fmt.Fprint(h, "temporary")
	}
	return key(h.Sum(nil))
}

// Identity returns the version of a server, and a hash of its configuration.
func (s *Server) Identity() string { return fmt.Sprintf("%s %x", s.version, s.key) }

// fixedSettings keep the server private, and keep background work from deciding anything.
var fixedSettings = map[string]string{
	"listen_addresses": "", "port": "5432", "unix_socket_directories": ".", "ssl": "off",
	"data_directory": "", "config_file": "", "hba_file": "", "external_pid_file": "",
	"fsync": "off", "autovacuum": "off", "track_counts": "on", "synchronize_seqscans": "off", "jit": "off",
	"max_worker_processes": "0", "max_parallel_workers": "0", "max_parallel_workers_per_gather": "0",
	"max_parallel_maintenance_workers": "0", "max_logical_replication_workers": "0", "max_wal_senders": "0",
	"superuser_reserved_connections": "0", "restart_after_crash": "off", "synchronous_standby_names": "",
	"logging_collector": "off", "password_encryption": "scram-sha-256", "io_method": "sync",
}

// defaultSettings are those that differ from PostgreSQL's own. By default, the plan of a statement in a function
// would depend on how often the backend has run it in earlier sessions.
var defaultSettings = map[string]string{
	"plan_cache_mode": "force_custom_plan", "shared_buffers": "16MB", "wal_level": "minimal", "full_page_writes": "off",
	"wal_init_zero": "off", "bgwriter_lru_maxpages": "0", "update_process_title": "off",
	"log_min_messages": "fatal", "log_checkpoints": "off", "dynamic_shared_memory_type": "mmap", "timezone": "UTC",
	"huge_pages": "off",
}

// MaxConnections returns how many sessions may be open.
func (c *Config) MaxConnections() int {
	if n, err := strconv.Atoi(c.Settings["max_connections"]); err == nil {
		return n
	}
	return 100
}

// Check returns an error if a setting is impossible.
func (c *Config) Check() error {
	for _, name := range slices.Sorted(maps.Keys(c.Settings)) {
		value := c.Settings[name]
		if fixed, ok := fixedSettings[name]; ok && fixed != value {
			return fmt.Errorf("the setting %s is %q: leave it out, because a private and repeatable server needs its own",
				name, value)
		}
		if name == "" || strings.ContainsAny(name, "=- ") {
			return fmt.Errorf("a setting has the name %q: want one such as lock_timeout", name)
		}
		if n, _ := strconv.Atoi(value); name == "max_connections" && (n < 1 || n > 10000) {
			return fmt.Errorf("the setting max_connections is %q: want 1 to 10000", value)
		}
	}
	return nil
}

// flags returns the settings as arguments of the server.
func (c *Config) flags(major int) (flags []string) {
	all := maps.Clone(defaultSettings)
	maps.Copy(all, c.Settings)
	maps.Copy(all, fixedSettings)
	maps.DeleteFunc(all, func(name, value string) bool {
		_, fixed := fixedSettings[name]
		return fixed && value == "" && name != "listen_addresses" || name == "io_method" && major < 18
	})
	all["max_connections"] = strconv.Itoa(c.backends())
	// A checkpoint changes what a sequence has logged, so none may begin by itself: see [Server.noteStart].
	all["max_wal_size"], all["checkpoint_timeout"] = "1GB", "1d"
	for _, name := range slices.Sorted(maps.Keys(all)) {
		flags = append(flags, "-c", name+"="+all[name])
	}
	return flags
}

// backends returns how many the real server allows: two more for the test itself.
func (c *Config) backends() int { return c.MaxConnections() + 2 }
