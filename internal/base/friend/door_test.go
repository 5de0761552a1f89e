package friend_test

import (
	"reflect"
	"testing"

	"seedbed.example/internal/base/friend"
)

type Counter struct {
	door  //lint:ignore U1000 only friend.Of uses it
	count int
}

type door = friend.Door[friendCounter]

type friendCounter struct{ *Counter }

func (friendCounter) For(c *Counter) friendCounter { return friendCounter{c} }
func (c friendCounter) Add(n int)                  { c.count += n }

func TestViewOfACopyChangesOnlyTheCopy(t *testing.T) {
	var original Counter
	friend.Of(&original).Add(1)
	copied := original
	friend.Of(&copied).Add(10)
	if original.count != 1 || copied.count != 11 {
		t.Errorf("the counts are %d and %d, want 1 and 11", original.count, copied.count)
	}
}

func TestDoorAddsNothingToItsOwner(t *testing.T) {
	owner := reflect.TypeFor[Counter]()
	if methods := reflect.PointerTo(owner).NumMethod(); methods > 0 {
		t.Errorf("it has %d exported methods", methods)
	}
	if owner.Size() != reflect.TypeFor[int]().Size() {
		t.Errorf("it takes %d bytes", owner.Size())
	}
}
