package postgres

import (
	"slices"

	"seedbed.example/sim/history"
)

// logins are what the server has seen of clients that did not get a session.
type logins struct {
	tls, startups int    // requests for TLS, and messages that begin a login
	wrongPassword string // the user who has last sent one
}

// checkLogins ends a run as unknown if the clients are configured so that none can log in. Otherwise that would be
// shrunk and reported as a lack of progress, or the queries of Never would hold for a database that nobody has used.
func (d *Database) checkLogins() {
	operations := d.world.History().Operations()
	answered := slices.ContainsFunc(operations, func(op history.Operation) bool { return op.Outcome == history.OK })
	fails := len(d.world.Violations()) > 0 || len(operations) > 0 && !answered
	matters := fails || len(d.invariants) > 0
	if d.begun == 0 && matters && d.loginProblem() != "" {
		d.refuse(d.loginProblem())
	}
}

// loginProblem says what keeps the clients from logging in, if the server can tell.
func (d *Database) loginProblem() string {
	switch l := d.logins; {
	case l.wrongPassword != "":
		return "no client has logged in, and the password of the user " + l.wrongPassword + " was wrong: want the " +
			"user and password of the URL in postgres.Add, or those of a role that a migration creates"
	case l.tls >= 3 && l.startups == 0:
		return "the clients give up when the server declines TLS: add sslmode=disable to their URL"
	}
	return ""
}
