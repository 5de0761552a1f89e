package outbox

import "seedbed.example/internal/base/plainjson"

// These methods write and read the records of logs. They list the same fields as the tags of the types.

func (id *ID) fields(c *plainjson.Codec) {
	c.Key("topic").Text(&id.Topic)
	plainjson.Number(&id.Source, c.Key("source"))
	plainjson.Number(&id.Sequence, c.Key("sequence"))
}

func (id *ID) code(c *plainjson.Codec) {
	c.Begin()
	id.fields(c)
	c.End()
}

func (m *Message) code(c *plainjson.Codec) {
	c.Begin()
	m.fields(c)
	c.Key("body").Text(&m.Body)
	c.End()
}

func (s *Seen) code(c *plainjson.Codec) {
	c.Begin()
	c.Key("topic").Text(&s.Topic)
	plainjson.Number(&s.Source, c.Key("source"))
	plainjson.Number(&s.UpTo, c.Key("upTo"))
	plainjson.List(&s.Beyond, c.Key("beyond"), plainjson.Number)
	c.End()
}

func (b *base) code(c *plainjson.Codec) {
	c.Begin()
	c.Key("state").Text(&b.State)
	plainjson.List(&b.Inbox, c.Key("inbox"), (*Seen).code)
	plainjson.List(&b.Rows, c.Key("rows"), (*Message).code)
	plainjson.List(&b.Last, c.Key("last"), (*ID).code)
	c.End()
}

func (r *Record) code(c *plainjson.Codec) {
	c.Begin()
	if c.Optional("base", r.Base != nil) {
		plainjson.Pointer(&r.Base, c, (*base).code)
	}
	if c.Optional("cause", r.Cause != nil) {
		plainjson.Pointer(&r.Cause, c, (*ID).code)
	}
	if c.Optional("change", r.Change != "") {
		c.Text(&r.Change)
	}
	if c.Optional("rows", len(r.Rows) > 0) {
		plainjson.List(&r.Rows, c, (*Message).code)
	}
	if c.Optional("sent", r.Sent != nil) {
		plainjson.Pointer(&r.Sent, c, (*ID).code)
	}
	c.End()
}

func (r *brokerRecord) code(c *plainjson.Codec) {
	c.Begin()
	if c.Optional("next", r.Next != 0) {
		plainjson.Number(&r.Next, c)
	}
	if c.Optional("number", r.Number != 0) {
		plainjson.Number(&r.Number, c)
	}
	if c.Optional("message", r.Message != nil) {
		plainjson.Pointer(&r.Message, c, (*Message).code)
	}
	if c.Optional("to", r.To != 0) {
		plainjson.Number(&r.To, c)
	}
	if c.Optional("consumer", r.Consumer != 0) {
		plainjson.Number(&r.Consumer, c)
	}
	if c.Optional("done", r.Done != 0) {
		plainjson.Number(&r.Done, c)
	}
	c.End()
}
