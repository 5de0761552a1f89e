package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// longestText limits what reports quote of a message.
const longestText = 300

// clip returns at most n bytes of a node's text, without characters that a terminal would act on.
func clip(text string, n int) string {
	if len(text) > n {
		text = strings.ToValidUTF8(text[:n], "") + "..."
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}

// A message is one of Maelstrom's protocol.
type message struct {
	id        int
	src, dest string
	kind      string // the type in its body
	body      []byte
	fields    object // of the body
}

// An object is a JSON object that was read. Unlike a struct, it tells "Src" from "src".
type object map[string]json.RawMessage

// fields are those of a body to send.
type fields map[string]any

// newMessage adds a type to a body, and returns the message with it.
func newMessage(src, dest, kind string, body fields) *message {
	body["type"] = kind
	return &message{src: src, dest: dest, kind: kind, body: encode(body)}
}

// encode returns JSON for a value that always has one.
func encode(v any) []byte {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(v); err != nil {
		panic(err)
	}
	return bytes.TrimSpace(b.Bytes())
}

// parseMessage reads a line of a node. If that is no message, it says why.
func parseMessage(line []byte) (m *message, problem string) {
	var envelope object
	if err := json.Unmarshal(line, &envelope); err != nil || envelope == nil {
		return nil, "want one JSON object on each line of the standard output, and logs on the standard error"
	}
	m = &message{body: envelope["body"]}
	if !isString(envelope["src"], &m.src) || !isString(envelope["dest"], &m.dest) ||
		json.Unmarshal(m.body, &m.fields) != nil || m.fields == nil {
		return nil, `want the strings "src" and "dest", and the object "body"`
	}
	if name := envelope.other("src", "dest", "body", "id"); name != "" {
		return nil, fmt.Sprintf(`it has the field %q: want only "src", "dest" and "body"`, name)
	}
	if !isString(m.fields["type"], &m.kind) || m.kind == "" {
		m.kind = "untyped"
	}
	return m, ""
}

// other returns the first field that is none of these, "" if there is none.
func (o object) other(known ...string) (first string) {
	for name := range o { //seedbed:allow the least name is the same in any order
		if !slices.Contains(known, name) && (first == "" || name < first) {
			first = name
		}
	}
	return first
}

func isString(raw json.RawMessage, s *string) bool {
	return len(raw) > 0 && raw[0] == '"' && json.Unmarshal(raw, s) == nil
}

// integer returns a JSON value that is written as an integer.
func integer(raw json.RawMessage) (n int64, ok bool) {
	n, err := strconv.ParseInt(string(raw), 10, 64)
	return n, err == nil
}

// canonical returns the same text for JSON values that are equal. A missing one is null.
func canonical(raw json.RawMessage) string {
	if len(raw) == 0 {
		return "null"
	}
	if !bytes.ContainsAny(raw, "{\\ \t") {
		return string(raw)
	}
	var v any
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	_ = decoder.Decode(&v) // it is a part of a line that was valid
	return string(encode(v))
}

// line returns the message as a node reads it. Names need no escapes, since only those of the cluster are routed.
func (m *message) line() string {
	return fmt.Sprintf(`{"id":%d,"src":"%s","dest":"%s","body":%s}`+"\n", m.id, m.src, m.dest, m.body)
}

// MessageKind implements [sim.Kinded].
func (m *message) MessageKind() string { return clip(m.kind, 40) }

// String returns the body for the trace: its type first, and its IDs last.
func (m *message) String() string {
	o, names, _ := members(m.body)
	place := map[string]int{"type": -1, "msg_id": 1, "in_reply_to": 1}
	slices.SortStableFunc(names, func(a, b string) int { return place[a] - place[b] })
	for i, name := range names {
		names[i] = fmt.Sprintf("%s:%s", encode(name), o[name])
	}
	return clip("{"+strings.Join(names, ",")+"}", 10*longestText)
}

// Error codes of the protocol.
const (
	notSupported       = 10
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// definite has the codes which say that a request has had no effect.
var definite = []int64{1, notSupported, 11, 12, 14, keyDoesNotExist, 21, preconditionFailed, 30}
