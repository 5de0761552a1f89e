package fleet

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/search/explore"
)

func init() { explore.ConnectFleet, explore.HasFleet = connectFleet, true }

// A client is a connection to the server of a fleet.
type client struct {
	connection *nats.Conn
	streams    jetstream.JetStream
	findings   jetstream.KeyValue
	replicas   int
	address    string // for other programs
	stop       func() // ends the embedded server
	host       string // the name of the process that has the server, if that is an embedded one
	hosting    bool   // this client has asked for the embedded server

	patience     time.Duration // how long it waits for a server that does not answer
	abandonAfter time.Duration // how long a hunt whose workers have ended waits for another one
}

// connectFleet connects to a server. An address is that of a NATS server with JetStream, such as nats://host:4222, or "embedded",
// which starts one in this program: "embedded://HOST:PORT" says where it listens. The query of an address can have
//
//	creds=FILE           a file with credentials
//	ca=FILE              the certificates that sign that of the server
//	cert=FILE&key=FILE   the certificate of this client
//	replicas=N           copies of each stream, in a cluster of servers
func connectFleet(ctx context.Context, address string) (explore.Fleet, error) {
	c := &client{address: address, replicas: 1, stop: func() {}, abandonAfter: 3 * lease}
	if address == "embedded" || strings.HasPrefix(address, "embedded://") {
		if err := c.embed(strings.TrimPrefix(strings.TrimPrefix(address, "embedded"), "://")); err != nil {
			return nil, err
		}
	}
	err := c.connect(ctx)
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

func (c *client) connect(ctx context.Context) error {
	servers, options, err := c.parse(c.address)
	if err != nil {
		return err
	}
	options = append(options, nats.Name("seedbed"), nats.MaxReconnects(-1), nats.ReconnectWait(reconnectWait))
	// Only pings show that a computer has lost its power or its network. By default that takes six minutes.
	// With this interval, a silent connection adds up to 30 seconds to the patience with a server.
	options = append(options, nats.PingInterval(lease))
	// NATS names inboxes with a generator that is seeded when its package is initialized. In a build for machines that
	// gives the same names in each process, so workers would get each other's tasks.
	options = append(options, nats.CustomInboxPrefix(nats.InboxPrefix+rand.Text()))
	if c.connection, err = c.dial(ctx, servers, options); err != nil {
		return fmt.Errorf("no connection to the NATS server at %s: %w", hosts(servers), err)
	}
	c.patience = serverPatience
	name := c.connection.ConnectedServerName()
	if strings.HasPrefix(name, hostPrefix) {
		c.host, c.patience = name, hostPatience
	}
	_, known := reached.Swap(c.address, c.patience)
	// Without a timeout, a lost answer to an asynchronous message would be awaited for ever.
	if c.streams, err = jetstream.New(c.connection, jetstream.WithPublishAsyncTimeout(lease)); err != nil {
		return err
	}
	const bucket = "seedbed-findings"
	limit := 10 * time.Second
	if known { // the host may just be ending a test
		limit = c.patience
	}
	first, stop := context.WithTimeout(ctx, limit)
	defer stop()
	c.findings, err = c.bucket(first, bucket)
	switch {
	case errors.Is(err, jetstream.ErrJetStreamNotEnabled), errors.Is(err, nats.ErrNoResponders):
		return fmt.Errorf("the NATS server at %s has no JetStream: start it with --jetstream", hosts(servers))
	case first.Err() != nil && ctx.Err() == nil:
		return fmt.Errorf("JetStream does not answer at %s: does this user have the right to use it?", hosts(servers))
	}
	return err
}

// parse splits an address, which can name several servers, from the options in its query.
func (c *client) parse(address string) (servers string, options []nats.Option, err error) {
	servers, query, _ := strings.Cut(address, "?")
	for _, server := range strings.Split(servers, ",") {
		if u, err := url.Parse(strings.TrimSpace(server)); err != nil || u.Host == "" || !slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme) {
			return "", nil, errors.New(`address of the fleet: want nats://HOST:PORT, tls://HOST:PORT or "embedded"`) // it may have a password
		}
	}
	values, err := url.ParseQuery(query)
	if err != nil {
		return "", nil, fmt.Errorf("address of the fleet: %w", err)
	}
	for name := range values {
		value := values.Get(name)
		switch name {
		case "creds":
			options = append(options, nats.UserCredentials(value))
		case "ca":
			options = append(options, nats.RootCAs(value))
		case "cert":
			options = append(options, nats.ClientCert(value, values.Get("key")))
		case "key":
		case "replicas":
			if c.replicas, err = strconv.Atoi(value); err != nil || c.replicas < 1 {
				return "", nil, fmt.Errorf("address of the fleet: replicas=%s: want a number from 1", value)
			}
		default:
			return "", nil, fmt.Errorf("address of the fleet: %s: want creds, ca, cert, key or replicas", name)
		}
	}
	return servers, options, nil
}

// hosts returns the servers without their passwords.
func hosts(servers string) string {
	var all []string
	for _, server := range strings.Split(servers, ",") {
		if u, err := url.Parse(strings.TrimSpace(server)); err == nil {
			all = append(all, u.Host)
		}
	}
	return strings.Join(all, ", ")
}

// errorCode returns the code of an error that JetStream has answered with, 0 for others.
func errorCode(err error) jetstream.ErrorCode {
	var answered jetstream.JetStreamError
	if errors.As(err, &answered) && answered.APIError() != nil {
		return answered.APIError().ErrorCode
	}
	return 0
}

// isGuest reports whether the client uses the embedded server of another program, which is its host.
func (c *client) isGuest() bool { return c.host != "" && !c.hosting }

// Address implements [explore.Fleet].
func (c *client) Address() string { return c.address }

// Close implements [explore.Fleet].
func (c *client) Close() {
	if c.connection != nil {
		c.connection.Close()
	}
	c.stop()
}

// try makes a request until the server answers, which may be down for some minutes.
func try[T any](ctx context.Context, request func(ctx context.Context) (T, error)) (T, error) {
	const highestLimit, longest = 5 * time.Second, 2 * time.Second
	// A request is lost when a host goes on to its next test, and a long wait would make the guest miss that.
	limit := time.Second
	began := time.Now()
	for wait := 50 * time.Millisecond; ; wait = min(2*wait, longest) {
		attempt, stop := context.WithTimeout(ctx, limit)
		answer, err := request(attempt)
		stop()
		limit = min(2*limit, highestLimit)
		if err == nil || ctx.Err() != nil || !temporary(err) || time.Since(began) > serverPatience {
			return answer, err
		}
		if !pause(ctx, wait) {
			return answer, ctx.Err()
		}
	}
}

// temporary reports whether an error says only that there was no answer.
func temporary(err error) bool {
	if code := errorCode(err); code != 0 {
		// A cluster chooses a leader, or decides which of two messages with the same subject came first.
		return slices.Contains([]jetstream.ErrorCode{10008, 10009, 10164}, code)
	}
	for _, lost := range []error{
		context.DeadlineExceeded, nats.ErrTimeout, nats.ErrNoResponders, nats.ErrDisconnected, nats.ErrReconnectBufExceeded, nats.ErrConnectionReconnecting,
		jetstream.ErrNoStreamResponse, jetstream.ErrNoHeartbeat, jetstream.ErrServerShutdown,
	} {
		if errors.Is(err, lost) {
			return true
		}
	}
	return false
}
