package saga

import "seedbed.example/internal/base/plainjson"

// These functions write and read changes and snapshots. They list the same fields as the tags of the types.

func (s *Saga) code(c *plainjson.Codec) {
	c.Begin()
	c.Key("id").Text(&s.ID)
	c.Key("item").Text(&s.Item)
	c.Key("buyer").Text(&s.Buyer)
	c.Key("seller").Text(&s.Seller)
	plainjson.Number(&s.Price, c.Key("price"))
	c.Key("courier").Text(&s.Courier)
	c.Key("phase").Text((*string)(&s.Phase))
	plainjson.Number(&s.Step, c.Key("step"))
	c.End()
}

func codeSagas(all *[]*Saga, c *plainjson.Codec) {
	plainjson.List(all, c, func(s **Saga, c *plainjson.Codec) { plainjson.Pointer(s, c, (*Saga).code) })
}

func (l *Ledger) code(c *plainjson.Codec) {
	c.Begin()
	plainjson.Map(&l.Accounts, c.Key("places"), plainjson.Number)
	plainjson.Map(&l.Sagas, c.Key("sagas"), func(e **Entry, c *plainjson.Codec) {
		plainjson.Pointer(e, c, (*Entry).code)
	})
	plainjson.List(&l.Journal, c.Key("journal"), (*Effect).code)
	c.End()
}

func (e *Entry) code(c *plainjson.Codec) {
	c.Begin()
	c.Key("stage").Text((*string)(&e.Stage))
	if c.Optional("from", e.From != "") {
		c.Text(&e.From)
	}
	if c.Optional("to", e.To != "") {
		c.Text(&e.To)
	}
	if c.Optional("amount", e.Amount != 0) {
		plainjson.Number(&e.Amount, c)
	}
	c.True("dirty", &e.Dirty)
	c.End()
}

func (e *Effect) code(c *plainjson.Codec) {
	c.Begin()
	c.Key("saga").Text(&e.Saga)
	c.True("compensated", &e.Compensated)
	c.End()
}
