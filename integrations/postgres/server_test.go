package postgres

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

// add returns the error of a world with a database.
func add(t *testing.T, url string, o postgres.Options) error {
	_, err := newScenario(t.Name(), func(w *sim.World) scenarios.Setup {
		postgres.Add(w, url, o)
		return scenarios.Setup{Faults: "calm"}
	}).Run(t.Context(), runner.Config{})
	return err
}

func TestErrorsSayWhatToDo(t *testing.T) {
	const url = "postgres://db/errors"
	for name, c := range map[string]struct {
		url, variable, value string
		options              postgres.Options
		want                 string
	}{
		"no URL":      {url: "host=db", want: `"host=db" is no URL of a database: want one such as "postgres://`},
		"localhost":   {url: "postgres://localhost/x", want: "that is the name of the server in the world"},
		"no server":   {variable: "SEEDBED_POSTGRES", value: "/usr", want: "SEEDBED_POSTGRES=/usr: it has no program postgres"},
		"no compiler": {variable: "CC", value: "missing-cc", want: `missing-cc is missing…"apt-get install gcc libc6-dev"`},
		"no headers":  {variable: "CC", value: "cc --sysroot=/missing", want: `lacks dlfcn.h…"apt-get install libc6-dev"…shim.c:`},
		"failing compiler": {variable: "CC", value: "cc -Dahead=1",
			want: "postgres: the C compiler fails on the library…naming it in CC…clock.c:…error"},
		"syntax": {options: postgres.Options{Migrations: fstest.MapFS{"1.sql": {Data: []byte("select 1;\n\nselec 2;")}}},
			want: `1.sql:3: ERROR:  syntax error at or near "selec"`},
		"no directory": {options: postgres.Options{Migrations: os.DirFS("missing")}, want: "no directory missing: a path is relative"},
		"function":     {options: postgres.Options{Migrate: func(string) error { return errors.New("broken") }}, want: "Migrate: broken"},
		"setting": {options: postgres.Options{Settings: map[string]string{"lock_timout": "1s"}},
			want: `unrecognized configuration parameter "lock_timout"`},
		"fixed setting": {options: postgres.Options{Settings: map[string]string{"Listen_Addresses": "*"}},
			want: "listen_addresses is \"*\": leave it out"},
	} {
		t.Run(name, func(t *testing.T) {
			if c.url == "" {
				c.url = url
			}
			if c.variable != "" {
				t.Setenv(c.variable, c.value)
			}
			checkOrder(t, fmt.Sprint(add(t, c.url, c.options)), strings.Split(c.want, "…")...)
		})
	}
}

// asChild has the role of this process, if another test has started it.
const asChild = "POSTGRES_TEST_ROLE"

// child returns a command that runs this test in another process. It must be called after the second build.
func child(t *testing.T, role string, environment ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), must(os.Executable()), "-test.run=^"+t.Name()+"$")
	cmd.Env = append(append(os.Environ(), asChild+"="+role), environment...)
	return cmd
}

// processesIn returns those whose working directory or arguments are below a directory.
func processesIn(dir string) (pids []int) {
	for _, process := range must(filepath.Glob("/proc/[0-9]*")) {
		where, _ := os.Readlink(process + "/cwd")
		arguments, _ := os.ReadFile(process + "/cmdline")
		if strings.HasPrefix(where, dir+"/") || strings.Contains(string(arguments), dir+"/") {
			var pid int
			must(fmt.Sscanf(process, "/proc/%d", &pid))
			pids = append(pids, pid)
		}
	}
	return pids
}

func TestNothingIsLeftBehind(t *testing.T) {
	hold := func() {
		fmt.Println("ready")
		io.Copy(io.Discard, os.Stdin)
	}
	switch os.Getenv(asChild) {
	case "migrating":
		add(t, scriptURL, postgres.Options{Migrate: func(string) error { hold(); return nil }})
		return
	case "running":
		play{client: func(s *script) {
			s.Run(func() {
				s.do(connect(), "begin; update t set v = 1")
				s.beside(connect(), "update t set v = 2")
			})
			hold()
		}}.once(t, runner.Config{})
		return
	}
	onMachine(func(s *script) { s.do(connect(), "select 1") }).want(t, "[1]")
	// The server may be another user. The long name does not fit into the address of a socket.
	dir := must(os.MkdirTemp("/dev/shm", strings.Repeat("x", 80)))
	defer os.RemoveAll(dir)
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ role, end string }{
		{"running", "all are killed"}, {"running", "it ends"}, {"running", "its group is killed"}, {"migrating", "it is killed"},
	} {
		cmd := child(t, c.role, "TMPDIR="+dir, "PGHOST=/nowhere", "PGDATABASE=production")
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		input, output, errorOutput := must(cmd.StdinPipe()), must(cmd.StdoutPipe()), must(cmd.StderrPipe())
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		if line, _ := bufio.NewReader(output).ReadString('\n'); line != "ready\n" || len(processesIn(dir)) < 3 {
			t.Fatalf("%v: it has printed %q, and has the processes %v", c, line, processesIn(dir))
		}
		switch c.end {
		case "it ends":
			input.Close()
		case "its group is killed":
			syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		case "all are killed": // the shell that cleans up too, so the next start has to
			var lock *os.File
			for _, pid := range processesIn(dir) {
				if name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)); strings.HasPrefix(string(name), "/bin/sh") {
					syscall.Kill(pid, syscall.SIGKILL)
					lock = must(os.Open(must(filepath.Glob(dir + "/seedbed-postgres-*"))[0]))
				}
			}
			cmd.Process.Kill()
			syscall.Flock(int(lock.Fd()), syscall.LOCK_EX) // the server holds it until it has ended
			lock.Close()
			cmd.Wait()
			continue
		default:
			cmd.Process.Kill()
		}
		must(io.ReadAll(errorOutput)) // as the go command does
		cmd.Wait()
		if left, pids := must(filepath.Glob(dir+"/seedbed-postgres-*")), processesIn(dir); len(left)+len(pids) > 0 {
			t.Fatalf("%v: %v and the processes %v are left", c, left, pids)
		}
	}
}
