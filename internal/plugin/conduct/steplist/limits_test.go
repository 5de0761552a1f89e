package steplist

import (
	"strings"
	"testing"
)

func TestHugeNumbersOfAStepAreRefused(t *testing.T) {
	const huge = 1<<31 - 1
	for want, step := range map[string]Step{
		"id:":        {ID: huge, Do: Timer, Node: 1},
		"node:":      {ID: 1, Do: Timer, Node: huge},
		"from:":      {ID: 1, Do: Deliver, Node: 1, From: huge, Name: "Vote"},
		"by:":        {ID: 1, Do: Timer, Node: 1, By: huge},
		" n:":        {ID: 1, Do: Operation, Node: 1, N: huge},
		"notBefore:": {ID: 1, Do: Timer, Node: 1, At: latest + 1},
	} {
		if err := step.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want an error about %s", step, err, want)
		}
	}
}
