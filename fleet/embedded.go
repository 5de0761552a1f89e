package fleet

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/gofrs/flock"
	"github.com/nats-io/nats-server/v2/server"

	"seedbed.example/internal/base/cachedir"
)

// embed starts a server in this program, and sets the address of the client. Whoever wants to connect needs its token. The
// server listens on all interfaces unless at, HOST:PORT, says something else. What it stores stays for the next time.
func (c *client) embed(at string) error {
	const port, patience = 4222, 10 * time.Second
	options := &server.Options{ServerName: "seedbed", Host: "0.0.0.0", Port: port, JetStream: true, NoSigs: true, NoLog: true, Authorization: rand.Text()}
	if at != "" {
		host, number, err := net.SplitHostPort(at)
		if err == nil {
			options.Host = host
			options.Port, err = strconv.Atoi(number)
		}
		if err != nil {
			return fmt.Errorf("embedded://%s: want embedded://HOST:PORT", at)
		}
	}
	free, err := net.Listen("tcp", net.JoinHostPort(options.Host, strconv.Itoa(options.Port)))
	if err != nil {
		return fmt.Errorf("the embedded server can't listen: %w: choose another port with embedded://HOST:PORT", err)
	}
	free.Close()
	if options.Port == 0 {
		options.Port = server.RANDOM_PORT
	}
	cache, err := cachedir.Dir()
	if err != nil {
		return err
	}
	options.StoreDir = filepath.Join(cache, cachedir.Fleet)
	if err := os.MkdirAll(options.StoreDir, 0o700); err != nil {
		return err
	}
	lock := flock.New(filepath.Join(options.StoreDir, "lock"))
	if locked, err := lock.TryLock(); err != nil || !locked {
		return errors.Join(err, fmt.Errorf("%s: in use by the embedded server of another program: connect to the address that it has printed", options.StoreDir))
	}
	s, err := server.NewServer(options)
	if err != nil {
		return err
	}
	go s.Start()
	if !s.ReadyForConnections(patience) {
		s.Shutdown()
		return errors.New("the embedded server does not start")
	}
	listening, ok := s.Addr().(*net.TCPAddr)
	if !ok {
		return errors.New("the embedded server has no address")
	}
	host := options.Host
	if ip := net.ParseIP(host); ip != nil && ip.IsUnspecified() {
		host = ownAddress()
	}
	c.address = fmt.Sprintf("nats://%s@%s", options.Authorization, net.JoinHostPort(host, strconv.Itoa(listening.Port)))
	c.stop = func() {
		s.Shutdown()
		s.WaitForShutdown()
		_ = lock.Unlock()
	}
	return nil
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
