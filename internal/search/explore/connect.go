package explore

import (
	"context"
	"errors"
)

// ConnectFleet connects to a fleet. Package seedbed.example/fleet sets it, so that other programs don't need its modules.
var ConnectFleet = func(ctx context.Context, address string) (Fleet, error) {
	return nil, ErrNoFleet
}

// HasFleet reports whether [ConnectFleet] has been set.
var HasFleet bool

// ErrNoFleet is what [ConnectFleet] returns unless it has been set.
var ErrNoFleet = errors.New(`this program has no NATS client: it does not import "seedbed.example/fleet"`)
