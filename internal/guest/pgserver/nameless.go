//seedbed:allow it runs a real server

package pgserver

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// namingLibrary is C code that gives every user a name.
const namingLibrary = `#include <pwd.h>

struct passwd *getpwuid(uid_t uid) {
	static struct passwd entry = {.pw_name = "seedbed", .pw_dir = "/"};
	entry.pw_uid = uid;
	return &entry;
}
`

// runWithUserName runs initdb. That refuses a user who is not in /etc/passwd, as is common in containers, although
// the name does not get into the database.
func (s *Server) runWithUserName(initdb *exec.Cmd) error {
	if hasPasswdEntry(s.home.uid) {
		return s.home.run(initdb)
	}
	compiler, err := findCompiler()
	if err != nil {
		return err
	}
	library := s.home.path("name.so")
	flags := []string{"-shared", "-fPIC", "-o", library, "-x", "c", "-"}
	cc := s.home.command(s.ctx, false, compiler[0], slices.Concat(compiler[1:], flags)...)
	cc.Env = append(os.Environ(), "TMPDIR="+s.home.dir)
	cc.Stdin = strings.NewReader(namingLibrary)
	if err := s.home.run(cc); err != nil {
		return fmt.Errorf("add the user %d to /etc/passwd: %w", s.home.uid, err)
	}
	if err := os.Chmod(library, 0o755); err != nil {
		return err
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
