package sim

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"seedbed.example/internal/base/envelope"
)

// register returns a function that numbers kinds.
func register() registrar {
	names := 0
	return func(envelope.Kind) int { names++; return names - 1 }
}

func TestManyKinds(t *testing.T) {
	var k kinds
	names, number := map[int]string{}, register()
	for range 3 {
		for i := range 500 {
			m := reflect.New(reflect.ArrayOf(i, reflect.TypeFor[byte]())).Elem().Interface()
			kind := k.of(m, number)
			want := fmt.Sprintf("[%d]uint8", i)
			if name, ok := names[kind]; ok && name != want {
				t.Fatalf("%s and %s are the same kind", name, want)
			}
			names[kind] = want
			if k.all[kind].name != want || k.all[kind].hash != hashText(want) {
				t.Fatalf("%s has the name %q", want, k.all[kind].name)
			}
		}
	}
	if len(k.all) != 500 || k.used != 500 {
		t.Errorf("%d kinds and %d slots for 500 types", len(k.all), k.used)
	}
}

// The package or function that declares a type does not matter, nor do pointers.
func TestTypesWithTheSameNameAreOneKind(t *testing.T) {
	type ping struct{}
	var k kinds
	number := register()
	first := k.of(&ping{}, number)
	p := &ping{}
	for _, m := range []Message{ping{}, &ping{}, &p, outerPing(), new(outerPing())} {
		if got := k.of(m, number); got != first || k.all[got].name != "ping" {
			t.Errorf("%T is kind %d, %q", m, got, k.all[got].name)
		}
	}
	if other := k.of(0, number); other == first {
		t.Error("int and ping are the same kind")
	}
}

// outerPing returns a message of the package's type ping.
func outerPing() ping { return ping{} }

func TestNilHasAKind(t *testing.T) {
	var k kinds
	number := register()
	for _, m := range slices.Repeat([]Message{nil, 1, "text"}, 100) {
		want := "nil"
		if m != nil {
			want = reflect.TypeOf(m).Name()
		}
		if got := k.all[k.of(m, number)].name; got != want {
			t.Errorf("%v is of kind %q", m, got)
		}
	}
	if k.used != 3 {
		t.Errorf("%d slots for 3 types", k.used)
	}
}

// named is a message of a library that has one type for all.
type named string

func (n named) MessageKind() string { return string(n) }

func TestMessagesCanNameTheirKind(t *testing.T) {
	var k kinds
	number := register()
	for _, name := range slices.Repeat([]string{"append", "vote", "heartbeat"}, 3) {
		if got := k.all[k.of(named(name), number)].name; got != name {
			t.Errorf("%s is of kind %q", name, got)
		}
	}
	if len(k.all) != 3 {
		t.Errorf("%d kinds, want 3", len(k.all))
	}
}
