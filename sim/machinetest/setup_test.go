//go:build linux && (amd64 || arm64) && (long || slow)

//seedbed:allow the functions that replace parts of the server run on its machine

package machinetest

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/big"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A setupTest is a firstTest with the default faults, whose server does something before it serves.
type setupTest struct {
	firstTest
	prepare func()
}

// huntSetup hunts in a changed setupTest. It returns the report, and the number of runs with that of the diagnosis.
func huntSetup(t *testing.T, hunt explore.Hunt, change func(*setupTest)) (report *explore.Report, runs int) {
	t.Helper()
	counted := 0
	hunt.Workers, hunt.Observe = 1, func(*runner.Result) { counted++ }
	hunt.Scenario = runner.Unwrap(scenarios.New("setup", func(w *sim.World) scenarios.Setup {
		f := &setupTest{firstTest{w: w, address: ":80", url: "http://kv/value", timeout: time.Second}, func() {}}
		f.do = f.request
		store := func(p *sim.Process) scenarios.Store { return firstStore{&f.firstTest, p} }
		f.Setup = scenarios.Setup{
			Workload: scenarios.Workload{Store: store, Clients: 2, Operations: 10},
			Check:    scenarios.Linearizable(w, "register"),
			Span:     time.Second, Bound: time.Second,
		}
		w.MachineWith("kv", func() { f.prepare(); f.serve() }, sim.Command{})
		change(f)
		return f.Setup
	}))
	report, err := hunt.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report, counted + 1
}

func must[T any](_ T, err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// serveTLS makes the server use a certificate that nobody trusts.
func (f *setupTest) serveTLS() {
	f.main = func() {
		key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
		template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"kv"}, NotAfter: time.Unix(4e9, 0)}
		der, _ := x509.CreateCertificate(nil, template, template, key.Public(), key)
		config := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
		log.Fatal((&http.Server{Addr: ":80", TLSConfig: config}).ListenAndServeTLS("", ""))
	}
}

// answer makes the server answer each request with a status.
func (f *setupTest) answer(status int) {
	f.handle = func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "no", status) }
}

// withoutHistory replaces the store by clients that ignore their errors.
func (f *setupTest) withoutHistory() { f.ownClient(func(*scenarios.Client, error) {}) }

// withPatientClients replaces the store by clients that write until that succeeds.
func (f *setupTest) withPatientClients() {
	f.Check, f.Workload.Store = nil, nil
	f.Workload.Client = func(c *scenarios.Client) {
		for {
			if _, err := f.request(c.Process, history.Input{F: history.Write, Value: "1"}); err == nil {
				return
			}
			c.Sleep(300 * time.Millisecond)
		}
	}
}

var setupMistakes = []struct {
	name string
	make func(f *setupTest)
	want string
}{
	{"loopback", func(f *setupTest) { f.address = "127.0.0.1:80" }, `1\. kv: listens on 127.0.0.1:80, .*Remedy: .*":80"`},
	{"wrong port", func(f *setupTest) { f.url = "http://kv:81/value" },
		`1\. [^:]*: connections to kv:81 are refused, because kv listens on port 80`},
	{"wrong host", func(f *setupTest) { f.url = "http://store/value" }, `the name store never resolves.*The servers are kv\.`},
	{"host with a domain", func(f *setupTest) { f.url = "http://kv.prod/value" }, `kv.prod never resolves.*Use kv, `},
	{"localhost", func(f *setupTest) { f.url = "http://localhost/value" }, `localhost:80, which is its own machine`},
	{"foreign address", func(f *setupTest) { f.url = "http://192.0.2.1/value" }, `192.0.2.1:80, an address that no machine has`},
	{"dependency at the start", func(f *setupTest) { f.prepare = func() { must(net.Dial("tcp", "db.internal:5432")) } },
		`kv: exits at every start.*kv: the name db.internal never resolves.*web.API\(w, "db.internal", handler\)`},
	{"dependency of a handler", func(f *setupTest) {
		f.handle = func(w http.ResponseWriter, _ *http.Request) {
			if _, err := http.Get("http://payments.example/"); err != nil {
				http.Error(w, "no payments", http.StatusBadGateway)
			}
		}
	}, `kv: the name payments.example never resolves.*kv:80 answers requests with 502`},
	{"missing file", func(f *setupTest) {
		f.prepare = func() { os.ReadFile("/.env"); os.ReadFile("/proc/nothing"); must(os.ReadFile("etc/kv.yaml")) }
	}, `2\. kv: does not find /etc/kv.yaml\n *Remedy: add it to Command.Files, as in fstest.MapFS{"etc/kv.yaml"[^\n]*(\n\n 3\. the |$)`},
	{"search for a file", func(f *setupTest) {
		f.prepare = func() {
			for _, name := range []string{"/other", "/etc/kv/config.json", "/etc/kv/config.yaml", "/root/config.yaml"} {
				os.Stat(name)
			}
			log.Fatal("no configuration")
		}
	}, `2\. kv: does not find /root/config\.yaml, shortly before it exits`},
	{"panic for a file", func(f *setupTest) {
		f.prepare = func() {
			_, err := os.ReadFile("/key.pem")
			panic(err)
		}
	}, `kv: panics while it starts: .*does not find /key.pem`},
	{"missing directory", func(f *setupTest) { f.prepare = func() { must(os.Create("/data/log")) } },
		`the directory /data is missing.*"data": {Mode: fs.ModeDir}`},
	{"missing variable", func(f *setupTest) { f.prepare = func() { log.Fatal("TOKEN is not set") } },
		`exits at every start: exit status 1.*TOKEN is not set\n *Remedy: .*Command.Args, Env`},
	{"bad flag", func(f *setupTest) {
		f.prepare = func() {
			flags := flag.NewFlagSet("kv", flag.ExitOnError)
			for i := range 10 {
				flags.Int(fmt.Sprint("number", i), 0, "a number")
			}
			flags.Parse([]string{"-prot=80"})
		}
	}, `exit status 2.*not defined: -prot.*Remedy: .*Command.Args`},
	{"untrusted certificate", func(f *setupTest) { f.serveTLS(); f.url = "https://kv:80/value" },
		`rejects the certificate of kv:80.*2020.*RootCAs`},
	{"https for http", func(f *setupTest) { f.url = "https://kv:80/value" }, `speaks TLS to kv:80, which answers in plain HTTP`},
	{"http for https", (*setupTest).serveTLS, `speaks plain HTTP to kv:80, which expects TLS`},
	{"missing call", func(f *setupTest) {
		f.prepare = func() {
			_, _, errno := syscall.Syscall(syscall.SYS_ACCT, 0, 0, 0)
			log.Fatal(errno)
		}
	}, `kv: makes a system call that the simulated Linux lacks: acct`},
	{"missing program", func(f *setupTest) { f.prepare = func() { must(exec.Command("git").Output()) } },
		`wants to start the program git`},
	{"child process", func(f *setupTest) { f.prepare = func() { must(exec.Command("/usr/local/bin/kv").Output()) } },
		`which no simulated machine can.*Remedy: turn that feature off`},
	{"main returns", func(f *setupTest) { f.main = func() {} }, `kv: ends without an error`},
	{"start hangs", func(f *setupTest) {
		f.prepare = func() {
			for _, err := os.Stat("/run/go"); err != nil; _, err = os.Stat("/run/go") {
				time.Sleep(time.Second / 4)
			}
		}
	}, `kv: runs, but has not begun to listen.*does not find /run/go, and has got no further`},
	{"never serves", func(f *setupTest) { f.main = func() { net.Listen("tcp", ":80"); time.Sleep(time.Hour) } },
		`kv:80 accepts its connections, but has never answered`},
	{"401", func(f *setupTest) { f.answer(401) }, `kv:80 answers requests with 401 Unauthorized.*credentials`},
	{"404", func(f *setupTest) { f.url = "http://kv/values" }, `404 Not Found\n *(GET|PUT) /values never succeeds`},
	{"several at once", func(f *setupTest) {
		f.address, f.url = "localhost:80", "http://store/value"
		f.w.Machine("worker", func() { must(os.ReadFile("/etc/worker.toml")) })
	}, `1\. worker: exits.*2\. worker: does not find /etc/worker.toml.*3\. kv: listens on 127.0.0.1:80.*4\. .*store never`},
}

func TestEachMistakeInASetupIsNamedWithinTwoRuns(t *testing.T) {
	clients := map[string]func(*setupTest){
		"a store": func(*setupTest) {}, "no history": (*setupTest).withoutHistory, "a loop": (*setupTest).withPatientClients,
		"Ready": func(f *setupTest) {
			f.Ready = func(p *sim.Process) error {
				_, err := f.request(p, history.Input{F: history.Write, Value: "1"})
				return err
			}
		},
	}
	for _, mistake := range setupMistakes {
		for kind, setClients := range clients {
			name := mistake.name + ", " + kind
			report, runs := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) { mistake.make(f); setClients(f) })
			if report.Verdict() != checkers.Unknown || runs > 2 {
				t.Errorf("%s: %s after %d runs, want unknown after 2", name, report.Verdict(), runs)
			}
			matches(t, name, report.Reason(), "^the service does not start or can't be reached.*"+mistake.want)
		}
	}
}

func TestServiceThatNeverGetsReadyIsAMistake(t *testing.T) {
	report, _ := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) {
		f.prepare = func() { time.Sleep(time.Second) }
		f.Ready = func(*sim.Process) error { return errors.New("no schema") }
	})
	matches(t, "reason", report.Reason(), `^the service does not start.*not ready 30s.*no schema.*kv: listens on \[::\]:80`)
}

func TestClientsThatComeTooEarlyAreAMistake(t *testing.T) {
	report, _ := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) {
		f.prepare = func() { time.Sleep(1500 * time.Millisecond) }
	})
	matches(t, "reason", report.Reason(), `1\. kv: begins to listen on port 80 at 1.5s.*Setup.Ready`)
}

func TestReadinessDoesNotHideAWrongPortOfTheClients(t *testing.T) {
	report, _ := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) {
		right := f.firstTest
		f.Ready = func(p *sim.Process) error {
			_, err := right.request(p, history.Input{F: history.Write, Value: "1"})
			return err
		}
		f.url = "http://kv:81/value"
		f.withoutHistory()
	})
	matches(t, "reason", report.Reason(), `1\. client.*kv:81 are refused`)
}

func TestWorkThatIsNeverDoneForLackOfAHostIsAMistake(t *testing.T) {
	report, _ := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) {
		f.handle = func(http.ResponseWriter, *http.Request) { http.Get("http://payments.example/") }
		f.Done = func() bool { return false }
	})
	matches(t, "reason", report.Reason(), "^a part of the service.*kv: the name payments.example never resolves")
}

func TestProgramThatNeverStartsIsRestartedRarely(t *testing.T) {
	var starts atomic.Int32
	report, _ := huntSetup(t, explore.Hunt{Seeds: 50}, func(f *setupTest) {
		starts.Store(0)
		f.Bound, f.Workload, f.Check = 3*time.Minute, scenarios.Workload{}, nil
		f.prepare = func() { starts.Add(1); os.Exit(1) }
	})
	if !report.Diagnosis.Mistake.Exists() || starts.Load() > 20 {
		t.Errorf("%d starts in a run, and the reason %q", starts.Load(), report.Reason())
	}
}

func TestProgramThatExitsUntilItsPeerIsUpHasItsUsualRun(t *testing.T) {
	world := func(w *sim.World) scenarios.Setup {
		// That is later than any of the restarts that would follow from doubling alone.
		w.Machine("db", func() { time.Sleep(30 * time.Second); net.Listen("tcp", ":1"); idle() })
		f := &firstTest{address: ":80", url: "http://kv/value", timeout: time.Second}
		w.Machine("kv", func() { must(net.Dial("tcp", "db:1")); f.serve() })
		patient := &setupTest{firstTest: *f}
		patient.withPatientClients()
		return scenarios.Setup{Workload: patient.Workload, Faults: "calm", Span: 2 * time.Second}
	}
	scenario := runner.Unwrap(scenarios.New("late", world))
	var hashes []sim.Hash
	hunt := explore.Hunt{Scenario: scenario, Seeds: 1, Observe: func(r *runner.Result) { hashes = append(hashes, r.Hash) }}
	report, err := hunt.Run(t.Context())
	if err != nil || report.Verdict() != checkers.Holds {
		t.Fatal(err, report.Reason(), report.Failures)
	}
	alone, err := scenario.Run(t.Context(), runner.Config{})
	if err != nil || len(hashes) != 1 || hashes[0] != alone.Hash || report.Counts.Events != alone.Counts.Events {
		t.Errorf("the hunt has counted the runs %v, want %v (%v)", hashes, alone.Hash, err)
	}
}

func TestBugsAreNoMistakesInTheSetup(t *testing.T) {
	crash, err := faults.ReadPlan(strings.NewReader(`[{"at": "50ms", "for": "10ms", "fault": "crash", "nodes": [1]}]`))
	if err != nil {
		t.Fatal(err)
	}
	exitIfDirty := func() {
		must(0, os.Mkdir("/dirty", 0o755))
		syscall.Sync()
	}
	for _, test := range []struct {
		name       string
		plan       faults.Plan
		make       func(f *setupTest)
		want, hint string
	}{
		{"a crash during the start", crash, func(f *setupTest) {
			f.prepare = func() { exitIfDirty(); time.Sleep(time.Second / 10); os.Remove("/dirty") }
		}, "^liveness", "^$"},
		{"the test's own crash", faults.Plan{}, func(f *setupTest) {
			f.prepare = func() {
				net.LookupHost("telemetry.example")
				exitIfDirty()
				time.Sleep(time.Second / 10)
				os.Remove("/dirty")
			}
			f.w.At(time.Second/20, func() { f.w.Crash(1); f.w.Restart(1) })
		}, "^liveness", ""},
		{"the first request panics", faults.Plan{}, func(f *setupTest) {
			f.prepare = func() { net.LookupHost("telemetry.example") }
			f.handle = func(http.ResponseWriter, *http.Request) { clear(*(*[]int)(nil)) }
		}, "^recovered panic", "^$"},
		{"it exits for good after it has worked", faults.Plan{}, func(f *setupTest) {
			f.prepare = func() { exitIfDirty(); time.AfterFunc(900*time.Millisecond, func() { os.Exit(1) }) }
		}, "^liveness", "^$"},
		{"it never finishes, and lacks a name", faults.Plan{}, func(f *setupTest) {
			f.prepare = func() { net.LookupHost("telemetry.example") }
			f.Done = func() bool { return false }
		}, "^liveness", "telemetry.example never resolves"},
		{"it forgets, and lacks a name", faults.Plan{}, func(f *setupTest) {
			f.prepare = func() { net.LookupHost("telemetry.example") }
			f.handle = func(http.ResponseWriter, *http.Request) {}
		}, "^linearizability", "telemetry.example never resolves"},
	} {
		report, _ := huntSetup(t, explore.Hunt{Seeds: 1, Config: runner.Config{Plan: test.plan}}, test.make)
		if len(report.Failures) == 0 {
			t.Errorf("%s: %s: %s", test.name, report.Verdict(), report.Reason())
			continue
		}
		matches(t, test.name, report.Failures[0].Violations[0].Checker, test.want)
		matches(t, test.name, report.Diagnosis.Hint, test.hint)
	}
}

func TestUnusualTestsThatWorkStillHold(t *testing.T) {
	once := func(f *setupTest, do func()) {
		f.Check, f.Workload = nil, scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
			c.Run(do)
			c.Always("it goes on", true)
		}}
	}
	for name, change := range map[string]func(*setupTest){
		"it asserts refusals": func(f *setupTest) {
			f.answer(401)
			f.ownClient(func(c *scenarios.Client, err error) { c.Always("it is refused", err != nil) })
		},
		"it only shakes hands": func(f *setupTest) {
			f.serveTLS()
			once(f, func() {
				conn, err := tls.Dial("tcp", "kv:80", &tls.Config{InsecureSkipVerify: true})
				must(conn, err)
				conn.Close()
			})
		},
		"it comes a moment too early": func(f *setupTest) {
			f.prepare = func() { time.Sleep(50 * time.Millisecond) }
			once(f, func() { net.Dial("tcp", "kv:80") })
		},
	} {
		report, _ := huntSetup(t, explore.Hunt{Seeds: 2}, func(f *setupTest) { f.Faults = "calm"; change(f) })
		if report.Verdict() != checkers.Holds {
			t.Errorf("%s: %s: %s", name, report.Verdict(), report.Reason())
		}
	}
}

// In some seeds all writes come before the server listens, and only the final reads succeed. It does not depend on the
// first seed whether such a test holds.
func TestFirstSeedWithEarlyClientsIsNoMistake(t *testing.T) {
	for from := range uint64(6) {
		hunt := explore.Hunt{From: from, Seeds: 8}
		report, _ := huntSetup(t, hunt, func(f *setupTest) {
			f.Faults = "calm"
			f.Span = sim.Choose(f.w, "span", time.Second, time.Millisecond)
			f.prepare = func() { time.Sleep(50 * time.Millisecond) }
		})
		if report.Verdict() != checkers.Holds {
			t.Errorf("from seed %d: %s: %s", from, report.Verdict(), report.Reason())
		}
	}
}

// If the writes come too early in every seed, the final reads find nothing, and the test has shown nothing.
func TestClientsThatAreAlwaysEarlyLeaveTheVerdictUnknown(t *testing.T) {
	for _, checked := range []bool{true, false} {
		report, _ := huntSetup(t, explore.Hunt{Seeds: 12}, func(f *setupTest) {
			f.Faults = "calm"
			f.Span = time.Millisecond
			f.prepare = func() { time.Sleep(50 * time.Millisecond) }
			if !checked {
				f.Check = nil
			}
		})
		if report.Verdict() != checkers.Unknown {
			t.Errorf("with a check: %v: got %s, want unknown", checked, report.Verdict())
		}
	}
}
