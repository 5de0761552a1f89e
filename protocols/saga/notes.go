package saga

import "seedbed.example/internal/plugin/narrate"

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// noteOutcome says what a service does with a command. Change and ok are the results of [Ledger.decide].
func (s *Participant) noteOutcome(c Command, change string, ok bool) {
	if narrate.DiscardsLog(s.env) {
		return
	}
	amount, stage := quantity(s.name, c.From, c.Amount), s.Ledger.stage(c.Saga)
	switch {
	case change == hold:
		s.env.Log("holds %s for order %s", amount, c.Saga)
	case change == move && s.name == payment:
		s.env.Log("pays %s from %s to %s at once for order %s", amount, customer(c.From), customer(c.To), c.Saga)
	case change == move:
		s.env.Log("hands out %s at once for order %s", amount, c.Saga)
	case change == refuse:
		s.env.Log("refuses order %s, which needs %s: %s", c.Saga, amount, s.describeBalance(c.From))
	case change == settle:
		s.env.Log("confirms %s for order %s", s.amountOf(c.Saga), c.Saga)
	case change == release && stage == undone:
		s.env.Log("compensates order %s again, and returns %s", c.Saga, s.amountOf(c.Saga))
	case change == release:
		s.env.Log("compensates order %s, and returns %s", c.Saga, s.amountOf(c.Saga))
	case change == tombstone:
		s.env.Log("has nothing to compensate for order %s, and leaves a tombstone", c.Saga)
	case c.Action == Do && stage == undone:
		s.env.Log("refuses order %s, which it has already compensated", c.Saga)
	case !ok:
		s.env.Log("refuses to %s", c.request(s.name))
	case c.Action == Undo && stage == undone:
		s.env.Log("ignores the repeated compensation of order %s", c.Saga)
	case c.Action == Undo:
		s.env.Log("has nothing to compensate for order %s, and records nothing", c.Saga)
	default:
		s.env.Log("ignores the repeated request to %s", c.request(s.name))
	}
}

func (s *Participant) noteOverdraft(account string) {
	s.env.Log("has overdrawn an account: %s", s.describeBalance(account))
}

// amountOf returns what the step of a saga has taken.
func (s *Participant) amountOf(saga string) string {
	e := s.Ledger.Sagas[saga]
	if e.From == "" { // a tombstone
		return "nothing"
	}
	return quantity(s.name, e.From, e.Amount)
}

func (s *Participant) describeBalance(account string) string {
	balance := quantity(s.name, account, s.Ledger.Accounts[account])
	if s.name == payment {
		return customer(account) + " has " + balance
	}
	return "it has " + balance
}

func (o *orchestrator) noteOrder(order Order) {
	if !narrate.DiscardsLog(o.Process) {
		o.Log("accepts %v from %s, by %s", order, customer(order.Seller), order.Courier)
	}
}

// noteProgress says what the orchestrator does next for a saga, and where it keeps that.
func (o *orchestrator) noteProgress(s *Saga) {
	if narrate.DiscardsLog(o.Process) {
		return
	}
	keeps := "logs that"
	if !o.options.Saga.SaveProgress {
		keeps = "keeps that only in memory"
	}
	if s.Ended() {
		o.Log("ends order %s as %s, and %s", s.ID, s.Status(), keeps)
		return
	}
	o.Log("asks %s to %s, and %s", s.service(), s.command().request(s.service()), keeps)
}

func (o *orchestrator) noteResumption(s *Saga) {
	if !narrate.DiscardsLog(o.Process) {
		o.Log("resumes order %s from its log, and waits for %s", s.ID, s.service())
	}
}

func (o *orchestrator) noteTimeout(s *Saga) {
	if !narrate.DiscardsLog(o.Process) {
		o.Log("gives up order %s: %s has not replied within %v", s.ID, s.service(), o.options.Timeout)
	}
}

func (o *orchestrator) noteRepetition(s *Saga) {
	if !narrate.DiscardsLog(o.Process) {
		o.Log("asks %s again to %s", s.service(), s.command().request(s.service()))
	}
}
