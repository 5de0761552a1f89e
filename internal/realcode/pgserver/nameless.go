//seedbed:allow it runs a real server

package pgserver

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
)

// runWithUserName runs initdb. That refuses a user who is not in /etc/passwd, as is common in containers, although
// the name does not get into the database.
func (s *Server) runWithUserName(initdb *exec.Cmd) error {
	if hasPasswdEntry(s.home.uid) {
		return s.home.run(initdb)
	}
	library := s.home.path("username.so")
	if err := s.compile("shim/username.c", library); err != nil {
		return fmt.Errorf("add the user %d to /etc/passwd: %w", s.home.uid, err)
	}
	initdb.Env = append(initdb.Env, "LD_PRELOAD="+library)
	return s.home.run(initdb)
}

// hasPasswdEntry does not ask package user, which makes up the current user from $USER and $HOME.
func hasPasswdEntry(uid int) bool {
	entries, _ := os.ReadFile("/etc/passwd")
	for line := range strings.Lines(string(entries)) {
		fields := strings.Split(line, ":")
		if len(fields) > 2 && fields[2] == strconv.Itoa(uid) {
			return true
		}
	}
	return false
}
