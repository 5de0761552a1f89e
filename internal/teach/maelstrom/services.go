package maelstrom

import (
	"encoding/json"
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

const serviceNames = "lin-kv, seq-kv, lww-kv and lin-tso"

// addServices adds the servers that Maelstrom provides. No partition affects them.
func (c *cluster) addServices() {
	add := func(name string, handle func(*message) (string, fields)) {
		c.addresses[name] = c.world.AddNode(name, func() sim.Node { return &service{cluster: c, handle: handle} })
	}
	add("lin-kv", keyValue(linearizable{}))
	add("seq-kv", keyValue(newSequential(c.world.Choices())))
	add("lww-kv", keyValue(newEventual(choice.NewStream(c.world.Choices(), "service", "lww-kv"))))
	next := 0
	add("lin-tso", func(m *message) (string, fields) {
		if m.kind != "ts" {
			return failure(notSupported, "%s has no request %q: want ts", m.dest, m.kind)
		}
		next++
		return "ts_ok", fields{"ts": next - 1}
	})
}

// A service answers each request at once, with the type and the fields that handle returns.
type service struct {
	cluster *cluster
	handle  func(*message) (string, fields)
	env     sim.Env
	used    bool
}

// Start implements [sim.Node].
func (s *service) Start(env sim.Env) {
	s.env = env
	narrate.Attach(env, func(picture *sketch.Sketch) { picture.Role("service") })
}

// Unused keeps a service out of the page of a run that does not need it.
func (s *service) Unused() bool { return !s.used }

// Receive implements [sim.Node].
func (s *service) Receive(_ sim.NodeID, received sim.Message) {
	m, ok := received.(*message)
	if !ok || s.cluster.isService(m.src) { // two of them must not keep answering each other
		return
	}
	s.used = true
	kind, body := s.handle(m)
	body["in_reply_to"] = json.RawMessage(canonical(m.fields["msg_id"]))
	answer := newMessage(m.dest, m.src, kind, body)
	to := s.cluster.route(answer)
	if int(to) > s.cluster.servers { // a node has passed on the request of a client
		answer.fields, _, _ = members(answer.body)
	}
	s.env.Send(to, answer)
}

func (c *cluster) isService(name string) bool {
	id := int(c.addresses[name])
	return len(c.nodes) < id && id <= c.servers
}

func failure(code int, format string, args ...any) (string, fields) {
	return "error", fields{"code": code, "text": fmt.Sprintf(format, args...)}
}

// A store has keys and values, both as canonical JSON. The value "" is none.
type store interface {
	// apply lets a client see a value of a key, and replaces that by what change returns. It may call change several
	// times, and the last call counts.
	apply(client, key string, change func(old string) (next string, writes bool))
}

// keyValue returns the handler of a store.
func keyValue(s store) func(*message) (string, fields) {
	return func(m *message) (kind string, body fields) {
		if m.kind != "read" && m.kind != "write" && m.kind != "cas" {
			return failure(notSupported, "%s has no request %q: want read, write or cas", m.dest, m.kind)
		}
		value := func(name string) string { return canonical(m.fields[name]) }
		s.apply(m.src, value("key"), func(old string) (string, bool) {
			kind, body = m.kind+"_ok", fields{}
			switch {
			case m.kind == "write":
				return value("value"), true
			case m.kind == "cas" && (old == value("from") || old == "" && value("create_if_not_exists") == "true"):
				return value("to"), true
			case old == "":
				kind, body = failure(keyDoesNotExist, "key does not exist")
			case m.kind == "cas":
				kind, body = failure(preconditionFailed, "current value %s is not %s",
					clip(old, longestText), clip(value("from"), longestText))
			default:
				body["value"] = json.RawMessage(old)
			}
			return old, false
		})
		return kind, body
	}
}
