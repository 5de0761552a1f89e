package requests

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/resp"
)

// redis decodes the commands of Redis and their replies, which come in the same order.
type redis struct {
	readers [2]resp.Reader
	waiting []redisCommand

	subscriber    bool // the client has subscribed, so arrays may be messages
	confirmations int  // that the server still owes for the channels of the last command, after its reply
}

type redisCommand struct {
	*exchange
	name      string // in capitals
	arguments int
	secret    bool   // some of them are hidden
	refusal   string // the reply which says that a condition was not met, and nothing written; "" if it has none
}

func (r *redis) step(s *stream, from side) bool {
	in := &s.inputs[from]
	value, taken, ok := r.readers[from].Step(in.data)
	if !ok {
		return s.stop()
	}
	in.take(taken)
	switch {
	case value == nil:
	case from == fromClient:
		return r.takeCommand(s, value)
	default:
		r.takeReply(s, value)
	}
	return taken > 0
}

// whole adds a message that has no body to wait for.
func (s *stream) whole(x *exchange, from side) *message {
	offset := s.inputs[from].offset()
	m := s.begin(x, from, offset)
	s.complete(m, from, offset)
	return m
}

func (r *redis) takeCommand(s *stream, value []resp.Token) bool {
	words := resp.Words(value)
	if value[0].Kind != '*' || len(words) == 0 {
		return s.stop()
	}
	c := redisCommand{exchange: s.newExchange("Redis"), name: strings.ToUpper(words[0]), arguments: len(words) - 1}
	c.classify(words[1:])
	shown := resp.FormatArguments(c.name, words[1:])
	c.secret = slices.Contains(shown, redact.Mask)
	if resp.IsCutOff(value) {
		shown = append(shown, "...")
	}
	// The first argument is the key of most commands.
	key := shown[:min(1, len(shown))]
	m := s.whole(c.exchange, fromClient)
	m.setTitle(strings.Join(append([]string{c.name}, key...), " "), maxTarget)
	rest := strings.Join(shown[len(key):], " ")
	m.Body, m.Whole.Body = prose.SafeLine(rest, maxBody), prose.SafeLine(rest, maxWhole)
	r.subscriber = r.subscriber || strings.HasSuffix(c.name, "SUBSCRIBE")
	r.waiting = append(r.waiting, c)
	if c.name == "CLIENT" && len(words) > 1 && strings.EqualFold(words[1], "REPLY") { // then not each command has a reply
		return s.stop()
	}
	return true
}

// helloChannel is where Sentinels tell each other that they exist.
const helloChannel = "__sentinel__:hello"

// classify says what kind of command this is.
func (c *redisCommand) classify(arguments []string) {
	has := func(option string) bool {
		return slices.ContainsFunc(arguments, func(a string) bool { return strings.EqualFold(a, option) })
	}
	switch c.name {
	case "REPLICAOF", "SLAVEOF":
		c.Promotes = has("NO") && has("ONE")
	case "FAILOVER":
		c.Promotes = true
	case "CLUSTER":
		c.Promotes = has("FAILOVER")
	case "SENTINEL":
		c.Promotes = has("FAILOVER")
		c.Safe = !c.Promotes && !has("MONITOR") && !has("REMOVE") && !has("RESET") && !has("SET")
	case "PUBLISH", "SUBSCRIBE":
		c.Routine = has(helloChannel)
	case "HELLO", "AUTH":
		c.Safe, c.Greets = true, true
	case "CLIENT":
		c.Safe, c.Greets = true, has("SETINFO") || has("SETNAME") || has("MAINT_NOTIFICATIONS")
	case "REPLCONF":
		c.Routine = true
	case "SET":
		if !has("GET") { // with which it returns the old value
			c.refusal = "nil"
		}
	case "SETNX", "HSETNX", "MSETNX":
		c.refusal = "0"
	default:
		c.Safe = slices.Contains(safeCommands, c.name)
	}
}

// safeCommands are the common ones that change no data.
var safeCommands = []string{
	"COMMAND", "EXISTS", "GET", "HEXISTS", "HGET", "HGETALL", "HMGET", "INFO", "KEYS", "LLEN",
	"LRANGE", "MGET", "PING", "PTTL", "SCAN", "SCARD", "SELECT", "SISMEMBER", "SMEMBERS", "TIME", "TTL", "TYPE", "XLEN",
	"XRANGE", "XREAD", "ZCARD", "ZRANGE", "ZRANGEBYSCORE", "ZSCORE",
}

func (r *redis) takeReply(s *stream, value []resp.Token) {
	text := resp.Format(value)
	c, ok := r.commandOf(value)
	if !ok {
		pushed := s.newExchange("Redis")
		pushed.Routine = strings.HasPrefix(text, "[message "+helloChannel+" ")
		s.whole(pushed, fromServer).setTitle(text, maxBody)
		return
	}
	c.Safe = c.Safe || c.refusal != "" && text == c.refusal
	refused := value[0].Kind == '-' || value[0].Kind == '!'
	c.Failed = refused && c.name != "HELLO" && c.name != "CLIENT" // with these, libraries try what a server can do
	if refused && c.secret {                                      // an error may quote the command
		text, _, _ = strings.Cut(text, " ")
	}
	s.whole(c.exchange, fromServer).setTitle(text, maxBody)
}

// commandOf takes the command that a value replies to. It is not ok if the server has sent the value by itself.
func (r *redis) commandOf(value []resp.Token) (c redisCommand, ok bool) {
	// RESP3 marks what is pushed. In RESP2 only the first element tells that from a reply.
	pushed, kind := value[0].Kind == '>', ""
	if len(value) > 1 && (pushed || r.subscriber && value[0].Kind == '*') {
		kind = strings.ToUpper(value[1].Text)
	}
	confirms := strings.HasSuffix(kind, "SUBSCRIBE")
	switch {
	case confirms && r.confirmations > 0:
		r.confirmations--
		return c, false
	case len(r.waiting) == 0, confirms && r.waiting[0].name != kind:
		return c, false
	case confirms: // the server confirms each channel, and the first is the reply
		r.confirmations = r.waiting[0].arguments - 1
	case pushed || kind == "MESSAGE" || kind == "PMESSAGE" || kind == "SMESSAGE":
		return c, false
	}
	c, r.waiting = r.waiting[0], r.waiting[1:]
	return c, true
}
