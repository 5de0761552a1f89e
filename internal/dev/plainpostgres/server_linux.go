package plainpostgres

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"seedbed.example/internal/realcode/pgserver"
)

// A Server is one that is stopped and removed when its test ends.
type Server struct {
	URL string // of the database postgres, for a superuser

	t        testing.TB
	programs string // their directory
	dir      string
	settings []string
	args     []string
	account  *syscall.Credential // nil if it is that of the test
	running  *exec.Cmd
}

// New starts a server of the installation that simulations use. Settings are such as "fsync=off".
func New(t testing.TB, settings ...string) *Server {
	t.Helper()
	s := newWithoutData(t, settings)
	s.check(os.WriteFile(filepath.Join(s.dir, "password"), []byte("secret"), 0o644))
	initdb := s.command("initdb", "--pgdata=data", "--username=app", "--auth=scram-sha-256", "--pwfile=password", "--no-sync",
		"--no-locale", "--encoding=UTF8")
	if output, err := initdb.CombinedOutput(); err != nil {
		t.Fatalf("initdb: %v\n%s", err, output)
	}
	s.Start()
	return s
}

func newWithoutData(t testing.TB, settings []string) *Server {
	t.Helper()
	s := &Server{t: t, settings: settings}
	programs, uid, gid, err := pgserver.Installed()
	s.check(err)
	s.programs = programs
	if uid != os.Geteuid() {
		s.account = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	}
	s.dir, err = os.MkdirTemp("", "plain-postgres-") // another user can't reach t.TempDir
	s.check(err)
	t.Cleanup(func() {
		s.Crash()
		os.RemoveAll(s.dir)
	})
	s.check(os.Chown(s.dir, uid, gid))

	free, err := net.Listen("tcp", "127.0.0.1:0")
	s.check(err)
	port := free.Addr().(*net.TCPAddr).Port
	free.Close()
	s.URL = fmt.Sprintf("postgres://app:secret@127.0.0.1:%d/postgres?sslmode=disable", port)
	s.args = []string{"-D", "data", "-h", "127.0.0.1", "-p", fmt.Sprint(port), "-k", ""}
	for _, setting := range settings {
		s.args = append(s.args, "-c", setting)
	}
	return s
}

func (s *Server) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *Server) command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(s.programs, name), args...)
	cmd.Dir, cmd.Env = s.dir, []string{"TZ=UTC", "LC_ALL=C"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.account, Pdeathsig: syscall.SIGQUIT}
	return cmd
}

// Start starts the server again, and waits until it accepts connections.
func (s *Server) Start() {
	s.t.Helper()
	server := s.command("postgres", s.args...)
	log, err := server.StderrPipe()
	s.check(err)
	s.check(server.Start())
	s.running = server
	var printed strings.Builder
	for lines := bufio.NewScanner(log); !strings.Contains(printed.String(), "ready to accept"); {
		if !lines.Scan() {
			s.t.Fatalf("the server has not started:\n%s", &printed)
		}
		fmt.Fprintln(&printed, lines.Text())
	}
	go io.Copy(io.Discard, log)
}

// Execute runs SQL.
func (s *Server) Execute(sql string) {
	s.t.Helper()
	if output, err := s.command("psql", "--no-psqlrc", "--command="+sql, s.URL).CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", sql, err, output)
	}
}

// Crash ends all its processes at once, so that what they have in memory is lost.
func (s *Server) Crash() { s.end(syscall.SIGQUIT) }

// ShutDown is a fast shutdown.
func (s *Server) ShutDown() { s.end(syscall.SIGINT) }

func (s *Server) end(signal syscall.Signal) {
	if s.running == nil {
		return
	}
	// Both fail only if it has ended already, which its clients notice.
	_ = s.running.Process.Signal(signal)
	_ = s.running.Wait()
	s.running = nil
}
