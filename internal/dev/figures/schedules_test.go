package main

import (
	"testing"

	"seedbed.example/internal/search/schedules"
)

func TestPlacesOfSchedule(t *testing.T) {
	s := &schedules.Schedule{Choices: []schedules.Choice{
		{Text: "a_test.go:19: mu.Lock()\n      before this, the test waits until the others have run"},
		{Text: "a_test.go:81: <-wake\n      before this, the test waits until the others have run"},
	}}
	if got, want := places(s), "`a_test.go:19: mu.Lock()`, `a_test.go:81: <-wake`"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
