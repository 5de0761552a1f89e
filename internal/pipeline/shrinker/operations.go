package shrinker

import (
	"slices"
	"strings"

	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/scenarios"
	"seedbed.example/sim/choice"
)

// operationPurpose is, by convention, the purpose for which a client draws each of its
// operations. The answer 0 means no operation.
const operationPurpose = " operation"

func isOperation(o choice.Override) bool {
	return o.Domain == "rand" && strings.HasSuffix(o.Subject, operationPurpose)
}

// removeOperations removes operations of clients.
func (sh *shrinker) removeOperations(choices []choice.Override) bool {
	return sh.makeBenign(choices, func(o choice.Override) choice.Key {
		if isOperation(o) {
			return o.Key
		}
		return choice.Key{}
	})
}

// removeOperationsWithMessages removes operations of clients, moves the choices about messages,
// and reports whether that made the best run smaller. These choices are numbered by message:
// without an operation, those about its messages would apply to the messages of the next one.
func (sh *shrinker) removeOperationsWithMessages() bool {
	choices, _ := sh.measure()
	var operations, others []choice.Override
	for _, o := range choices {
		if isOperation(o) {
			operations = append(operations, o)
		} else {
			others = append(others, o)
		}
	}
	if len(operations) == 0 {
		return false
	}
	owners := sh.messageOwners()
	return ddmin(sh, operations, func(remaining []choice.Override) scenarios.Config {
		config := sh.best
		config.Choices, config.Overrides = choice.Mode{Benign: true}, nil
		removed := make(map[choice.Key]bool)
		for _, o := range operations {
			removed[o.Key] = !slices.Contains(remaining, o)
		}
		for _, o := range others {
			if o, needed := renumbered(o, owners[o.Subject], removed); needed {
				config.Overrides = append(config.Overrides, o)
			}
		}
		config.Overrides = append(config.Overrides, remaining...)
		return config
	})
}

// renumbered returns a choice about a message as it is after operations have been removed, and
// whether the message is still sent. Owners has the operation of each message of the flow. Other
// choices stay as they are.
func renumbered(o choice.Override, owners []choice.Key, removed map[choice.Key]bool) (_ choice.Override, needed bool) {
	if !runspec.IsNetwork(o.Domain) {
		return o, true
	}
	index := o.Index
	for i, operation := range owners[:min(index+1, uint64(len(owners)))] {
		switch {
		case !removed[operation]:
		case uint64(i) == index:
			return o, false
		default:
			o.Index--
		}
	}
	return o, true
}

// messageOwners returns, for each flow of messages from or to a client, the operation during which
// each message was sent. Messages before the first operation have the zero Key.
func (sh *shrinker) messageOwners() map[string][]choice.Key {
	config := sh.best
	config.Decisions = new(choice.Recorder)
	result, err := sh.run(sh.ctx, config)
	if err != nil { // only because the shrink has ended, since it has run before
		return nil
	}
	clients := make(map[string]int) // numbers of nodes by the subject of their operations
	for _, id := range result.World.Clients() {
		clients[result.World.Name(id)+operationPurpose] = int(id)
	}
	current := make(map[int]choice.Key) // operations by the number of the node
	owners := make(map[string][]choice.Key)
	for _, d := range config.Decisions.Decisions() {
		if isOperation(d.Override) && d.Value != 0 {
			current[clients[d.Subject]] = d.Key
		}
		if about, ok := runspec.ParseFlow(d.Key); ok && d.Index == uint64(len(owners[d.Subject])) {
			operation := current[about.From]
			if operation == (choice.Key{}) {
				operation = current[about.To]
			}
			owners[d.Subject] = append(owners[d.Subject], operation)
		}
	}
	return owners
}
