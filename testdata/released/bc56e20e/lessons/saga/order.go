package saga

import (
	"encoding/json"
	"fmt"

	"seedbed.example/storage"
)

// An Order is what a customer sends to the shop.
type Order struct {
	ID    string
	Item  string
	Price int
}

func (o Order) String() string { return fmt.Sprintf("order %s: a %s for %d", o.ID, o.Item, o.Price) }

// accepted is the shop's answer to an order. After that the customer relies on the shop.
type accepted struct{}

func (accepted) String() string { return "accepted" }

// A server is what save and load need of a *sim.Process or a sim.Env.
//
//seedbed:simulated
type server interface {
	Disk() storage.Disk
	Halt(reason error)
}

// save writes a value to the server's disk, in place of the last one. After a crash the disk has the old or the new value, never a part of one.
func save(s server, value any) {
	text, err := json.Marshal(value)
	if err == nil {
		_, err = storage.ReplaceFile(s.Disk(), "state", text)
	}
	if err != nil {
		s.Halt(err)
	}
}

// load reads the value that was saved last. If there is none, it changes nothing.
func load(s server, into any) {
	file, err := s.Disk().Open("state")
	if err != nil {
		return
	}
	text, err := storage.ReadAll(file)
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		s.Halt(err)
	}
}
