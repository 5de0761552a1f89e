package saga

import (
	"fmt"
	"strconv"
	"strings"
)

// An Action is a request of an orchestrator to a service.
type Action string

// Actions of the step with number i.
const (
	Do      Action = "do"      // execute Ti
	Undo    Action = "undo"    // execute Ci, the compensation of Ti
	Confirm Action = "confirm" // release the semantic lock: Ti will not be compensated
)

// A Command requests an action of a saga. In messages it is a text such as
// "do 1.2 lamp sold 1" or "undo 1.2".
type Command struct {
	Action   Action
	Saga     string
	From, To string // accounts; only for Do, like Amount
	Amount   int64
}

// String returns the text of the command.
func (c Command) String() string {
	if c.Action == Do {
		return string(Do) + " " + c.Saga + " " + c.From + " " + c.To + " " + strconv.FormatInt(c.Amount, 10)
	}
	return string(c.Action) + " " + c.Saga
}

func parseCommand(text string) (Command, error) {
	fields := strings.Fields(text)
	switch {
	case len(fields) == 5 && fields[0] == string(Do):
		amount, err := strconv.ParseInt(fields[4], 10, 64)
		if err != nil || amount < 0 {
			return Command{}, fmt.Errorf("command %q: want an amount of at least 0", text)
		}
		return Command{Do, fields[1], fields[2], fields[3], amount}, nil
	case len(fields) == 2 && (fields[0] == string(Undo) || fields[0] == string(Confirm)):
		return Command{Action: Action(fields[0]), Saga: fields[1]}, nil
	default:
		return Command{}, fmt.Errorf("invalid command %q", text)
	}
}

// A Reply is a service's answer to a command. OK means that the action was
// executed, now or earlier. In messages it is a text such as "payment: do 1.2
// ok".
type Reply struct {
	Service string
	Action  Action
	Saga    string
	OK      bool
}

// String returns the text of the reply.
func (r Reply) String() string {
	result := "refused"
	if r.OK {
		result = "ok"
	}
	return r.Service + ": " + string(r.Action) + " " + r.Saga + " " + result
}

func parseReply(text string) (Reply, error) {
	fields := strings.Fields(text)
	if len(fields) != 4 || !strings.HasSuffix(fields[0], ":") || fields[3] != "ok" && fields[3] != "refused" {
		return Reply{}, fmt.Errorf("invalid reply %q", text)
	}
	return Reply{strings.TrimSuffix(fields[0], ":"), Action(fields[1]), fields[2], fields[3] == "ok"}, nil
}
