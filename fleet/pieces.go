package fleet

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
)

// A reference stands for a value that is too large for one message. Its pieces are stored first, so
// whoever has the reference finds them.
type reference struct {
	Name   string `json:"name"`
	Pieces int    `json:"pieces"`
}

func (r reference) piece(i int) string { return fmt.Sprintf("%s.%d", r.Name, i) }

// largest returns the size of the largest value that the server takes, besides the headers.
func (c *client) largest() int { return max(int(min(c.connection.MaxPayload(), 1<<20))-1024, 512) }

// split stores the pieces of a value with put.
func (c *client) split(name string, value []byte, put func(name string, piece []byte) error) (reference, error) {
	r := reference{Name: name}
	for piece := range slices.Chunk(value, c.largest()) {
		if err := put(r.piece(r.Pieces), piece); err != nil {
			return r, err
		}
		r.Pieces++
	}
	return r, nil
}

// join returns the value, whose pieces get returns.
func (r reference) join(get func(name string) ([]byte, error)) (value []byte, err error) {
	for i := range r.Pieces {
		piece, err := get(r.piece(i))
		if err != nil {
			return nil, err
		}
		value = append(value, piece...)
	}
	return value, nil
}

// referenceMark begins a message that has a reference. No JSON text begins with it.
const referenceMark = "@"

// pack returns a message for the stream of the hunt with a value of any size, as JSON.
func (h *hunt) pack(ctx context.Context, value any) ([]byte, error) {
	const inline = 64 << 10 // hundreds of results are fetched at a time
	text, err := json.Marshal(value)
	if err != nil || len(text) <= min(inline, h.largest()) {
		return text, err
	}
	hash := sha256.Sum256(text) // so workers that have run the same seeds store them once
	r, err := h.split(hex.EncodeToString(hash[:16]), text, func(name string, piece []byte) error {
		_, err := h.add(ctx, h.subject("piece", "of", name), piece)
		return err
	})
	if err != nil {
		return nil, err
	}
	text, err = json.Marshal(r)
	return append([]byte(referenceMark), text...), err
}

// unpack reads the value of a message that pack has returned.
func (h *hunt) unpack(ctx context.Context, message []byte, value any) error {
	if text, large := bytes.CutPrefix(message, []byte(referenceMark)); large {
		var r reference
		err := json.Unmarshal(text, &r)
		if err != nil {
			return err
		}
		message, err = r.join(func(name string) ([]byte, error) {
			m, err := h.get(ctx, h.subject("piece", "of", name))
			if err != nil {
				return nil, err
			}
			if m == nil {
				return nil, fmt.Errorf("hunt %s lacks the piece %s: cancel it and start it again", h.id, name)
			}
			return m.Data, nil
		})
		if err != nil {
			return err
		}
	}
	return json.Unmarshal(message, value)
}
