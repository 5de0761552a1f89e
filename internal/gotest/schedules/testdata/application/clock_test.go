//go:build linux

package application

import (
	"testing"
	"time"
)

func TestSameSecond(t *testing.T) {
	first := time.Now().Unix()
	second := time.Now().Unix()
	if first != second {
		t.Error("the second has changed")
	}
}

func TestSameMinute(t *testing.T) {
	window := time.Now().Truncate(time.Minute)
	time.Sleep(3 * time.Second)
	if !time.Now().Truncate(time.Minute).Equal(window) {
		t.Error("the window has changed")
	}
}

func TestSameDay(t *testing.T) {
	today := time.Now().UTC().Day()
	if time.Now().UTC().Day() != today {
		t.Error("the day has changed")
	}
}

func TestSameYear(t *testing.T) {
	year := time.Now().UTC().Year()
	if time.Now().UTC().Year() != year {
		t.Error("the year has changed")
	}
}

func TestTomorrowIsInThisMonth(t *testing.T) {
	now := time.Now().UTC()
	if now.Add(time.Hour).Month() != now.Month() {
		t.Error("the month has changed")
	}
}

func TestSleepsExactly(t *testing.T) {
	expires := time.Now().Add(30 * time.Millisecond)
	time.Sleep(10 * time.Millisecond)
	if time.Now().After(expires) {
		t.Error("it has expired")
	}
}

// What init has noted is as old as in a new process, wherever the clock starts.
var initialized = time.Now()

func TestCorrectAgeOfProcess(t *testing.T) {
	if age := time.Since(initialized); age < 0 || age > time.Minute {
		t.Errorf("the process is %v old", age)
	}
}

// A start of the clock must not hide a wrong order.
func TestSecondAndOrder(t *testing.T) {
	TestSameSecond(t)
	loseUpdate(t)
}
