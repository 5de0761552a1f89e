//seedbed:allow it runs a program of PostgreSQL, after the run

package pgserver

import (
	"fmt"
	"os"
	"path/filepath"
)

// Dump returns the database as SQL that psql can load into an empty one. No session may be open.
func (s *Server) Dump() ([]byte, error) {
	file := s.home.path("dump.sql")
	defer os.Remove(file)
	cmd := s.home.command(s.ctx, false, filepath.Join(s.dir, "pg_dump"), "--no-password", "--no-owner", "--no-privileges",
		"--file="+file, "--dbname="+s.url(s.Database))
	if err := s.home.run(cmd); err != nil {
		return nil, fmt.Errorf("pg_dump: %w", err)
	}
	return os.ReadFile(file)
}
