package plainpostgres

import (
	"os"
	"path/filepath"
)

// NewStandby starts a hot standby of the server. From then on, each commit waits until the standby shows it.
func (s *Server) NewStandby() *Server {
	s.t.Helper()
	standby := newWithoutData(s.t, s.settings)
	backup := standby.command("pg_basebackup", "--pgdata=data", "--checkpoint=fast", "--no-sync", "--dbname="+s.URL)
	if output, err := backup.CombinedOutput(); err != nil {
		s.t.Fatalf("pg_basebackup: %v\n%s", err, output)
	}
	standby.Follow(s)
	return standby
}

// Follow starts a server that is down as the synchronous standby of another one.
func (s *Server) Follow(primary *Server) {
	s.t.Helper()
	s.check(os.WriteFile(filepath.Join(s.dir, "data", "standby.signal"), nil, 0o644))
	s.args = append(s.args, "-c", "primary_conninfo="+primary.URL, "-c", "wal_retrieve_retry_interval=10ms")
	s.Start()
	primary.Execute("alter system set synchronous_standby_names = '*'")
	primary.Execute("alter system set synchronous_commit = remote_apply")
	primary.Execute("select pg_reload_conf()")
	primary.Execute(`set statement_timeout = '1min'; do $$ begin
		while not exists (select from pg_stat_replication where sync_state = 'sync') loop
			perform pg_sleep(0.01), pg_stat_clear_snapshot();
		end loop; end $$`)
}

// Promote makes a standby a primary.
func (s *Server) Promote() {
	s.t.Helper()
	s.Execute("select pg_promote()")
}
