package maelstrom

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"seedbed.example/checkers"
	"seedbed.example/checkers/isolation"
	"seedbed.example/sim/history"
)

// transactions is the workloads txn-list-append and txn-rw-register.
type transactions struct {
	cluster *cluster
	keys    *keys
	write   history.Function
	seen    bool // a read has found a value
}

func newTransactions(c *cluster, write history.Function) workload {
	c.driver().CheckEarly(func(h *history.History) bool {
		return slices.ContainsFunc(c.levels, func(level isolation.Level) bool {
			result, err := isolation.JudgeContext(c.world.Context(), h, isolation.Options{Want: level})
			return err == nil && result.Verdict(level) == checkers.Violated
		})
	})
	return &transactions{cluster: c, keys: newKeys(c), write: write}
}

func (t *transactions) operate(c *client) {
	steps := make([]history.Step, 1+c.draw(t.cluster.values.Int("max-txn-length")))
	request := make([][3]any, len(steps))
	for i := range steps {
		writes := c.draw(2) == 0
		key, value := t.keys.draw(c, writes)
		steps[i], request[i] = history.Step{Key: strconv.Itoa(key)}, [3]any{"r", key, nil}
		if writes {
			steps[i].F, steps[i].Value = t.write, strconv.Itoa(value)
			request[i] = [3]any{map[history.Function]string{history.Write: "w", history.Append: "append"}[t.write], key, value}
		}
	}
	read := "an integer"
	if t.write == history.Append {
		read = "an array of integers"
	}
	answered := slices.Clone(steps)
	want := field{"txn", fmt.Sprintf("%s, with null or %s as the value of each read", encode(request), read),
		func(raw json.RawMessage) bool { return t.complete(answered, request, raw) }}
	c.do("txn", history.Transaction(steps...), func() (reply, history.Output) {
		r := c.call("txn", fields{"txn": request}, want)
		return r, history.Answer(answered...)
	})
}

// complete adds to the steps of a request what its reply has read. It reports whether the reply has the same steps.
func (t *transactions) complete(steps []history.Step, request [][3]any, raw json.RawMessage) bool {
	var answers [][]json.RawMessage
	if json.Unmarshal(raw, &answers) != nil || len(answers) != len(steps) {
		return false
	}
	for i, answer := range answers {
		s := &steps[i]
		if len(answer) != 3 || canonical(answer[0]) != string(encode(request[i][0])) || string(answer[1]) != s.Key {
			return false
		}
		switch value := answer[2]; {
		case s.F != history.Read:
			if string(value) != s.Value {
				return false
			}
		case isNull(value):
		case t.write == history.Write && string(value) == "0": // nothing writes it, and Elle takes it for no value
		case t.write == history.Write && isInteger(value):
			s.Value, s.Found = string(value), true
		case t.write == history.Append && eachElement(value, isInteger):
			all, _ := elements(value)
			texts := make([]string, len(all))
			for j := range all {
				texts[j] = string(all[j])
			}
			s.Value, s.Found = history.List(texts...), true
		default:
			return false
		}
		t.seen = t.seen || s.Found
	}
	return true
}

func (t *transactions) check() (verdict checkers.Verdict, found []checkers.Violation) {
	c := t.cluster
	verdict = checkers.Holds
	for _, level := range c.levels {
		result, err := isolation.JudgeContext(c.world.Context(), c.world.History(), isolation.Options{Want: level})
		if err != nil {
			panic(err) // the history has only transactions with unique values
		}
		switch result.Verdict(level) {
		case checkers.Violated:
			return checkers.Violated, result.Violations(level)
		case checkers.Unknown:
			verdict, _ = c.unknown(fmt.Sprintf("the level %v is not decided: %v. A lower --rate or --time-limit may help",
				level, result))
		}
	}
	if !t.seen { // the weak levels allow that
		return c.unknown("no read has found a value, so the isolation of transactions was not tested")
	}
	return verdict, nil
}
