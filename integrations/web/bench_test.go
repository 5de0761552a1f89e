package web

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// A baseline says how a service runs on the real kernel.
type baseline struct {
	service
	started string // is in the line that it prints when it is about to listen

	// local returns what must differ from its command: its files are below root, and it listens on loopback.
	local func(root, address string) (args, env []string)

	create func(address string) web.Call // replaces the service's if that names another address; otherwise nil

	// prepare, unless it is nil, starts what the service needs, and completes the baseline.
	prepare func(b *testing.B, s *baseline)
	restore func() // undoes what a run has stored outside of its directory; may be nil
}

func baselines() []baseline {
	return []baseline{
		{service: alertmanager(), started: "Listening on", local: func(root, address string) (args, env []string) {
			return []string{"--config.file=" + root + "/etc/alertmanager.yml", "--storage.path=" + root + "/data",
				"--data.maintenance-interval=1s", "--cluster.listen-address=", "--web.listen-address=" + address}, nil
		}},
		{service: pocketBase(), started: "Server started", local: func(root, address string) (args, env []string) {
			return []string{"serve", "--http=" + address, "--dir=" + root + "/pb/pb_data"}, nil
		}},
		{service: inbucket(), started: "SMTP listening", local: func(root, address string) (args, env []string) {
			return nil, []string{"INBUCKET_STORAGE_TYPE=file", "INBUCKET_STORAGE_PARAMS=path:" + root,
				"INBUCKET_WEB_ADDR=" + address, "INBUCKET_SMTP_ADDR=" + smtpAddress(address), "INBUCKET_POP3_ADDR=127.0.0.1:0"}
		}, create: func(address string) web.Call { return sendMailTo(smtpAddress(address)) }},
		{service: miniflux(), started: "Starting HTTP server", prepare: prepareMiniflux},
	}
}

// prepareMiniflux starts a plain PostgreSQL and a server of feeds. Like the simulation, the baseline migrates only once.
// Unlike in the simulation, the time to restore its database is not counted.
func prepareMiniflux(b *testing.B, s *baseline) {
	database := plainpostgres.New(b, "fsync=off")
	feeds, certificate := serveFeedsWithTLS(b)
	s.local = func(_, address string) (args, env []string) {
		own := []string{"DATABASE_URL=" + database.URL, "LISTEN_ADDR=" + address, "SSL_CERT_FILE=" + certificate, "SSL_CERT_DIR=/none"}
		return nil, slices.Concat(s.command.Env, own)
	}
	s.create = func(string) web.Call { return subscribeAt(feeds) }
	s.restore = func() { database.Execute("truncate feeds, api_keys cascade") }
}

// serveFeedsWithTLS returns the URL of a server, and the file of its certificate. That has the kind of key of [web.API].
func serveFeedsWithTLS(b *testing.B) (url, certificate string) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), IPAddresses: []net.IP{{127, 0, 0, 1}}, IsCA: true, BasicConstraintsValid: true,
		NotAfter: time.Now().AddDate(1, 0, 0),
	}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	certificate = filepath.Join(b.TempDir(), "feeds.pem")
	if err == nil {
		err = os.WriteFile(certificate, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600)
	}
	if err != nil {
		b.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(serveFeed))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}}
	server.EnableHTTP2 = true
	server.StartTLS()
	b.Cleanup(server.Close)
	return server.URL, certificate
}

// smtpAddress returns the same port on another address of the loopback interface.
func smtpAddress(address string) string { return strings.Replace(address, "127.0.0.1", "127.0.0.2", 1) }

// BenchmarkServices measures the CPU time of a run without faults: the service starts on an empty disk, and gets the
// requests of the workload. The baseline is its ordinary binary on the real kernel, which gets the same requests without
// pauses between them. Both include the clients. An operation is ten runs of each.
func BenchmarkServices(b *testing.B) {
	const runs = 10
	garbage.CollectRarely() // as a hunt does
	for _, s := range baselines() {
		b.Run(s.host, func(b *testing.B) {
			binary := install(b, s.command.Package)
			if s.prepare != nil {
				s.prepare(b, &s)
			}
			var requests [runs][]request
			for seed := range runs { // which also builds the program
				simulate(b, s.recording(&requests[seed]), seed, func() { requests[seed] = nil })
			}

			// As in a hunt, the runs share their processes. The time of those counts when they have ended.
			before, release := plainpostgres.CPUTime(), child.Keep()
			for b.Loop() {
				for seed := range runs {
					simulate(b, s.service, seed, func() {})
				}
			}
			release()
			simulated := plainpostgres.CPUTime() - before

			s.runForReal(b, binary, nil) // in which it migrates
			var plain time.Duration
			for range b.N {
				for seed := range runs {
					before := plainpostgres.CPUTime()
					s.runForReal(b, binary, requests[seed])
					plain += plainpostgres.CPUTime() - before
					if s.restore != nil {
						s.restore()
					}
				}
			}
			b.ReportMetric(simulated.Seconds()*1000/runs/float64(b.N), "simulated-cpu-ms/run")
			b.ReportMetric(plain.Seconds()*1000/runs/float64(b.N), "real-cpu-ms/run")
			b.ReportMetric(float64(simulated)/float64(plain), "ratio")
		})
	}
}

// simulate makes a run without faults. It calls begin whenever the world is built, which may be twice.
func simulate(b *testing.B, s service, seed int, begin func()) {
	scenario := scenarios.New(s.host, func(w *sim.World) scenarios.Setup {
		begin()
		return s.world(w)
	})
	r, err := scenario.Run(b.Context(), scenarios.Config{Seed: uint64(seed), Parameters: map[string]string{"faults": "calm"}})
	if err != nil || r.Verdict != checkers.Holds {
		b.Fatalf("seed %d: got %+v, %v", seed, r, err)
	}
}

// A request is a call that a simulated run has made, and that the service has answered.
type request struct {
	kind   string
	call   web.Call
	thing  web.Thing
	answer string
	failed bool // as a read of a deleted thing does
}

// recording returns the service with calls that add themselves to a list.
func (s service) recording(list *[]request) service {
	c := &s.calls
	for kind, field := range map[string]*web.Call{"create": &c.Create, "read": &c.Read, "list": &c.List, "delete": &c.Delete, "login": &c.Login} {
		call := *field
		if call == nil {
			continue
		}
		*field = func(c *http.Client, t web.Thing) (string, error) {
			answer, err := call(c, t)
			if err == nil || errors.Is(err, fs.ErrNotExist) {
				*list = append(*list, request{kind, call, t, answer, err != nil})
			}
			return answer, err
		}
	}
	return s
}

// install builds a released main package as its users do.
func install(b *testing.B, release string) (binary string) {
	dir := b.TempDir()
	build := exec.CommandContext(b.Context(), "go", "install", release)
	build.Dir = dir
	build.Env = append(os.Environ(), "GOBIN="+dir, "CGO_ENABLED=0", "GOFLAGS=")
	if output, err := build.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, output)
	}
	installed, err := os.ReadDir(dir)
	if err != nil {
		b.Fatal(err)
	}
	return filepath.Join(dir, installed[0].Name())
}

// runForReal starts the binary in an empty directory, sends it the requests, and kills it, as the end of a run does.
func (s baseline) runForReal(b *testing.B, binary string, requests []request) {
	root, address := b.TempDir(), freeAddress(b)
	if s.command.Files != nil {
		if err := os.CopyFS(root, s.command.Files); err != nil {
			b.Fatal(err)
		}
	}
	ctx, kill := context.WithTimeout(b.Context(), time.Minute)
	args, env := s.local(root, address)
	server := exec.CommandContext(ctx, binary, args...)
	server.Dir, server.Env = root, append(env, "HOME="+root)
	output, err := server.StdoutPipe()
	if err == nil {
		server.Stderr = server.Stdout
		err = server.Start()
	}
	if err != nil {
		b.Fatal(err)
	}
	defer server.Wait()
	defer kill()
	awaitLine(b, output, s.started)
	awaitListener(ctx, b, address)
	if s.host == "inbucket" {
		awaitListener(ctx, b, smtpAddress(address))
	}

	transport := &http.Transport{DialContext: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("tcp", address)
	}}
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport}
	answers := make(map[string]string) // by those of the simulation, which have other IDs and tokens
	for _, r := range requests {
		if r.kind == "create" && s.create != nil {
			r.call = s.create(address)
		}
		thing := r.thing // which also knows whether it stands for one that was never created
		thing.Created, thing.Login = answers[thing.Created], answers[thing.Login]
		answer, err := r.call(client, thing)
		if (err != nil) != r.failed {
			b.Fatalf("%s %s: got %v, unlike in the simulation", r.kind, r.thing.Name, err)
		}
		if r.kind == "create" || r.kind == "login" {
			answers[r.answer] = answer
		}
	}
}

// awaitLine waits until the server has printed a text. Polling it from its start would add to its time.
func awaitLine(b *testing.B, output io.Reader, text string) {
	var printed strings.Builder
	for lines := bufio.NewScanner(output); !strings.Contains(printed.String(), text); {
		if !lines.Scan() {
			b.Fatalf("the server has not started:\n%s", &printed)
		}
		fmt.Fprintln(&printed, lines.Text())
	}
	go io.Copy(io.Discard, output)
}

func awaitListener(ctx context.Context, b *testing.B, address string) {
	for {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
			return
		}
		if ctx.Err() != nil {
			b.Fatal(err)
		}
	}
}

func freeAddress(b *testing.B) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	defer listener.Close()
	return listener.Addr().String()
}
