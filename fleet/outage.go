package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
)

// How long a program waits for a server that it has lost. An embedded one ends with its host, and seldom comes back.
const (
	serverPatience = 3 * time.Minute
	hostPatience   = 30 * time.Second
)

const reconnectWait = 200 * time.Millisecond

// errServerLost is in the error of a program that has stopped waiting for its server.
var errServerLost = errors.New("the server of the fleet is lost")

// reached has the patience with each address to which this process has connected, until it has given up on it.
var reached sync.Map

// dial connects to the server. It waits for one that an earlier test has reached, because a host has no server between two
// of its tests. Any other address is more likely to be wrong.
func (c *client) dial(ctx context.Context, servers string, options []nats.Option) (*nats.Conn, error) {
	deadline := time.Now()
	if patience, ok := reached.Load(c.address); ok {
		deadline = deadline.Add(patience.(time.Duration))
	}
	for {
		connection, err := nats.Connect(servers, options...)
		if err == nil {
			return connection, nil
		}
		if errors.Is(err, nats.ErrAuthorization) || !time.Now().Before(deadline) {
			reached.Delete(c.address)
			return nil, err
		}
		if !pause(ctx, reconnectWait) {
			return nil, errors.Join(err, ctx.Err())
		}
	}
}

// whileConnected returns a context that also ends when the server is lost, with [errServerLost] in its cause.
func (c *client) whileConnected(parent context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancelCause(parent)
	go func() { cancel(c.awaitLoss(ctx)) }()
	return ctx, func() { cancel(nil) }
}

// awaitLoss returns why the server is lost, or nil if ctx ends before.
func (c *client) awaitLoss(ctx context.Context) error {
	seen := time.Now()
	for pause(ctx, reconnectWait) {
		switch {
		case c.connection.IsConnected():
			seen = time.Now()
		case c.connection.IsClosed():
			return c.refusal()
		case time.Since(seen) > c.patience:
			reached.Delete(c.address)
			advice := "start it again, and then this program"
			if c.isGuest() {
				advice = "its host has ended, or can't be reached; the output of the host has the result"
			}
			return fmt.Errorf("%w: %s has not answered for %v: %s", errServerLost, hosts(c.address), c.patience, advice)
		}
	}
	return nil
}

// refusal returns the error for a connection that NATS has closed for good.
func (c *client) refusal() error {
	return fmt.Errorf("%w: %s no longer accepts this program (%v): start it with the current token or credentials",
		errServerLost, hosts(c.address), c.connection.LastError())
}

// lossOr returns why the server is lost, or err if it is not. The context is one of [client.whileConnected].
func (c *client) lossOr(ctx context.Context, err error) error {
	switch {
	case c.connection.IsClosed():
		return c.refusal()
	case errors.Is(context.Cause(ctx), errServerLost):
		return context.Cause(ctx)
	}
	return err
}

// pause waits, and reports whether ctx has lasted that long.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
