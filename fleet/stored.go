package fleet

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/nats-io/nats.go/jetstream"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/search/store"
)

// The findings of a property are one value of the bucket. In version 1 of the format it is their list.
// Version 2 is for lists that are too large for that: it is a reference to the list in piecesBucket.
const (
	findingFormat             = "finding"
	listVersion, largeVersion = 1, 2
	piecesBucket              = "seedbed-pieces"
)

type (
	storedFinding struct {
		Version int `json:"seedbed-finding"`
		store.Finding
	}
	storedReference struct {
		Version int `json:"seedbed-finding"`
		reference
	}
)

// A stored is the findings of a property as they were read.
type stored struct {
	findings []store.Finding
	revision uint64    // 0 if there are none
	large    reference // if they are in pieces
}

// load reads the findings of a property.
func (c *client) load(ctx context.Context, key string) (stored, error) {
	for tried := uint64(0); ; {
		entry, err := getKey(ctx, c.findings, key)
		if errors.Is(err, jetstream.ErrKeyNotFound) {
			return stored{}, nil
		}
		if err != nil {
			return stored{}, err
		}
		s := stored{revision: entry.Revision()}
		switch err := c.decode(ctx, entry.Value(), &s); {
		case errors.Is(err, jetstream.ErrKeyNotFound) && s.revision != tried:
			tried = s.revision // somebody may have replaced the value, and deleted its pieces
		case err != nil:
			return s, fmt.Errorf("key %s of bucket %s: %w", key, c.findings.Bucket(), err)
		default:
			return s, nil
		}
	}
}

func (c *client) decode(ctx context.Context, value []byte, s *stored) error {
	if bytes.HasPrefix(bytes.TrimSpace(value), []byte("{")) {
		if err := jsonfile.CheckVersion(value, findingFormat, largeVersion); err != nil {
			return err
		}
		if json.Unmarshal(value, &s.large) != nil || s.large.Pieces < 1 {
			return errors.New("want a list of findings, or a reference to its pieces")
		}
		pieces, err := c.bucket(ctx, piecesBucket)
		if err != nil {
			return err
		}
		value, err = s.large.join(func(name string) ([]byte, error) {
			entry, err := getKey(ctx, pieces, name)
			if err != nil {
				return nil, fmt.Errorf("piece %s in bucket %s: %w", name, piecesBucket, err)
			}
			return entry.Value(), nil
		})
		if err != nil {
			return err
		}
	}
	var list []json.RawMessage
	if err := json.Unmarshal(value, &list); err != nil {
		return fmt.Errorf("want a list of findings: %w", err)
	}
	s.findings = make([]store.Finding, len(list))
	for i, text := range list {
		err := jsonfile.CheckVersion(text, findingFormat, largeVersion)
		if err == nil {
			err = json.Unmarshal(text, &s.findings[i])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// encode returns the value for findings. If they are large, it stores their pieces.
func (c *client) encode(ctx context.Context, findings []store.Finding) ([]byte, error) {
	list := make([]storedFinding, len(findings))
	for i, f := range findings {
		list[i] = storedFinding{listVersion, f}
	}
	text, err := json.Marshal(list)
	if err != nil || len(text) <= c.largest() {
		return text, err
	}
	pieces, err := c.bucket(ctx, piecesBucket)
	if err != nil {
		return nil, err
	}
	// No other value has this name, so the pieces can be deleted when the value is replaced.
	r, err := c.split(rand.Text(), text, func(name string, piece []byte) error {
		_, err := try(ctx, func(ctx context.Context) (uint64, error) { return pieces.Put(ctx, name, piece) })
		return err
	})
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedReference{largeVersion, r})
}

// change changes the findings of a property, which others may be changing too.
func (c *client) change(ctx context.Context, key string, how func([]store.Finding) []store.Finding) error {
	for {
		old, err := c.load(ctx, key)
		if err != nil {
			return err
		}
		value, err := c.encode(ctx, how(old.findings))
		if err != nil {
			return err
		}
		_, err = try(ctx, func(ctx context.Context) (uint64, error) {
			if old.revision == 0 {
				return c.findings.Create(ctx, key, value)
			}
			return c.findings.Update(ctx, key, value, old.revision)
		})
		if err == nil {
			c.discard(ctx, old.large)
		}
		if !isThere(err) && !errors.Is(err, jetstream.ErrKeyExists) {
			return err
		}
	}
}

// discard deletes the pieces of a value that was replaced. If that fails, they only take space.
func (c *client) discard(ctx context.Context, r reference) {
	if r.Pieces == 0 {
		return
	}
	if pieces, err := c.bucket(ctx, piecesBucket); err == nil {
		for i := range r.Pieces {
			_ = pieces.Purge(ctx, r.piece(i))
		}
	}
}

// bucket returns a bucket, which it creates if there is none.
func (c *client) bucket(ctx context.Context, name string) (jetstream.KeyValue, error) {
	return try(ctx, func(ctx context.Context) (jetstream.KeyValue, error) {
		bucket, err := c.streams.KeyValue(ctx, name)
		if errors.Is(err, jetstream.ErrBucketNotFound) {
			return c.streams.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: name, Replicas: c.replicas})
		}
		return bucket, err
	})
}

func getKey(ctx context.Context, bucket jetstream.KeyValue, key string) (jetstream.KeyValueEntry, error) {
	return try(ctx, func(ctx context.Context) (jetstream.KeyValueEntry, error) { return bucket.Get(ctx, key) })
}
