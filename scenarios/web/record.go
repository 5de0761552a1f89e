package web

import (
	"strings"
	"time"
)

// A record is a thing with what the service has said to its changes.
type record struct {
	Thing
	created  bool // that was acknowledged
	creation change
	deleted  bool
	deletion change    // if deleted is set
	doubtful bool      // a deletion has had no clear answer, and may take effect at any time
	seen     *sighting // by the check that it has lasted, or nil
	denied   bool      // the answer to its deletion was that it does not exist

	refusal        *change       // the last request for it that has promised to have no effect, or nil
	unrefused      bool          // an invalid request for it has not got a refusal, and may have done anything
	repetitions    int           // of its creation
	lastRepetition time.Duration // when it ended
	repeated       []change      // the repetitions that have had no error
	inBatch        bool          // it is one of the members of another record
	members        []*record     // if it is a batch, and no thing itself
}

// last returns the change that decides whether the thing should be there.
func (r *record) last() change {
	if r.deleted {
		return r.deletion
	}
	return r.creation
}

// label returns the name of the thing without its padding, which reports find both in the history and in the data.
func (r *record) label() string { return strings.TrimSuffix(abbreviate(r.Name), "...") }

// A change is a call that is meant to change a thing.
type change struct {
	verb         verb
	began, ended time.Duration
	reply
}

// A verb says which call of a [Service] makes a change. It begins the text of the operation.
type verb string

const (
	creating verb = "create"
	deleting verb = "delete"
	batching verb = "create the batch"
	invalid  verb = "invalid request for"
)

// identified returns the thing with what an acknowledgement of its creation says.
func (t Thing) identified(r *reply) Thing {
	t.Created, t.Location = r.text, r.location
	if r.text != "" {
		t.origin = r.requested
	}
	return t
}
