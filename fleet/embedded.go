package fleet

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/gofrs/flock"
	"github.com/nats-io/nats-server/v2/server"

	"seedbed.example/internal/base/cachedir"
)

// An embeddedServer is shared by the tests of a process, which may be parallel. It runs while it has clients.
type embeddedServer struct {
	at, dir string
	name    string // tells this process from earlier hosts
	port    int    // once it has run, so that guests find the next test at the same address

	clients int
	address string
	stop    func()
}

// hostPrefix begins the name of each embedded server.
const hostPrefix = "seedbed-embedded-"

var (
	embeddedMu      sync.Mutex
	embeddedServers = make(map[[2]string]*embeddedServer) // by at and dir
)

// embed starts a server in this program, and sets the address of the client. Whoever wants to connect needs its token. The
// server listens on all interfaces unless at, HOST:PORT, says something else. What it stores stays for the next time.
func (c *client) embed(at string) error {
	cache, err := cachedir.Dir()
	if err != nil {
		return err
	}
	dir := filepath.Join(cache, cachedir.Fleet)

	embeddedMu.Lock()
	defer embeddedMu.Unlock()
	key := [2]string{at, dir}
	if embeddedServers[key] == nil {
		embeddedServers[key] = &embeddedServer{at: at, dir: dir, name: hostPrefix + rand.Text()}
	}
	e := embeddedServers[key]
	if e.clients == 0 {
		if err := e.start(); err != nil {
			return err
		}
	}
	e.clients++
	c.address, c.hosting, c.stop = e.address, true, sync.OnceFunc(e.release)
	return nil
}

func (e *embeddedServer) release() {
	embeddedMu.Lock()
	defer embeddedMu.Unlock()
	e.clients--
	if e.clients == 0 {
		e.stop()
	}
}

func (e *embeddedServer) start() error {
	options, err := e.options()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(e.dir, 0o700); err != nil {
		return err
	}
	lock := flock.New(filepath.Join(e.dir, "lock"))
	if locked, err := lock.TryLock(); err != nil || !locked {
		return errors.Join(err, fmt.Errorf("%s: in use by the embedded server of another program: connect to the address that it has printed", e.dir))
	}
	s, err := startServer(options)
	if err != nil {
		return errors.Join(err, lock.Unlock())
	}
	host := options.Host
	if net.ParseIP(host).IsUnspecified() {
		host = ownAddress()
	}
	e.port = s.Addr().(*net.TCPAddr).Port
	e.address = fmt.Sprintf("nats://%s@%s", options.Authorization, net.JoinHostPort(host, strconv.Itoa(e.port)))
	e.stop = func() {
		s.Shutdown()
		s.WaitForShutdown()
		_ = lock.Unlock()
	}
	return nil
}

// options returns those of the server, with a port that is free.
func (e *embeddedServer) options() (*server.Options, error) {
	options := &server.Options{
		ServerName: e.name, Host: "0.0.0.0", Port: 4222, JetStream: true, StoreDir: e.dir, NoSigs: true, NoLog: true,
	}
	if e.at != "" {
		host, number, err := net.SplitHostPort(e.at)
		if err == nil {
			options.Host = host
			options.Port, err = strconv.Atoi(number)
		}
		if err != nil {
			return nil, fmt.Errorf("embedded://%s: want embedded://HOST:PORT", e.at)
		}
	}
	if options.Port == 0 && checkFree(options.Host, e.port) == nil {
		options.Port = e.port
	}
	if err := checkFree(options.Host, options.Port); err != nil {
		return nil, fmt.Errorf("the embedded server can't listen: %w: choose another port with embedded://HOST:PORT", err)
	}
	if options.Port == 0 {
		options.Port = server.RANDOM_PORT
	}
	return options, nil
}

func checkFree(host string, port int) error {
	listener, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(port)))
	if err != nil {
		return err
	}
	return listener.Close()
}

// startServer adds the token to the options, and starts a server whose directory is locked.
func startServer(options *server.Options) (s *server.Server, err error) {
	const patience = 10 * time.Second
	if options.Authorization, err = storedToken(options.StoreDir); err != nil {
		return nil, err
	}
	if s, err = server.NewServer(options); err != nil {
		return nil, err
	}
	go s.Start()
	if !s.ReadyForConnections(patience) {
		s.Shutdown()
		return nil, errors.New("the embedded server does not start")
	}
	return s, nil
}

// wholeToken matches what [rand.Text] returns. A file that a crash has emptied would let everybody in.
var wholeToken = regexp.MustCompile(`^[A-Z2-7]{26,}$`)

// storedToken returns the token of the server with a directory. It lasts as the hunts do, so that their workers can
// reconnect.
func storedToken(dir string) (string, error) {
	path := filepath.Join(dir, "token")
	if stored, err := os.ReadFile(path); err == nil && wholeToken.Match(stored) {
		return string(stored), nil
	}
	token := rand.Text()
	return token, os.WriteFile(path, []byte(token), 0o600)
}

// ownAddress returns an address at which other machines may find this one.
func ownAddress() string {
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return "localhost"
	}
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsGlobalUnicast() && n.IP.To4() != nil {
			return n.IP.String()
		}
	}
	return "localhost"
}
