package engine

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
)

// newKinds returns those of a world without any.
func newKinds() *kinds { return &NewWorld(Options{}).kinds }

func TestManyKinds(t *testing.T) {
	k := newKinds()
	names := map[*Kind]string{}
	for range 3 {
		for i := range 500 {
			m := reflect.New(reflect.ArrayOf(i, reflect.TypeFor[byte]())).Elem().Interface()
			kind := k.of(m)
			want := fmt.Sprintf("[%d]uint8", i)
			if name, ok := names[kind]; ok && name != want {
				t.Fatalf("%s and %s are the same kind", name, want)
			}
			names[kind] = want
			if kind.Name != want || kind.hash != HashText(want) {
				t.Fatalf("%s has the name %q", want, kind.Name)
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
	k := newKinds()
	first := k.of(&ping{})
	p := &ping{}
	for _, m := range []Message{ping{}, &ping{}, &p, outerPing(), new(outerPing())} {
		if got := k.of(m); got != first || got.Name != "ping" {
			t.Errorf("%T is kind %d, %q", m, got.Number, got.Name)
		}
	}
	if other := k.of(0); other == first {
		t.Error("int and ping are the same kind")
	}
}

// outerPing returns a message of the package's type ping.
func outerPing() ping { return ping{} }

func TestNilHasAKind(t *testing.T) {
	k := newKinds()
	for _, m := range slices.Repeat([]Message{nil, 1, "text"}, 100) {
		want := "nil"
		if m != nil {
			want = reflect.TypeOf(m).Name()
		}
		if got := k.of(m).Name; got != want {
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
	k := newKinds()
	for _, name := range slices.Repeat([]string{"append", "vote", "heartbeat"}, 3) {
		if got := k.of(named(name)).Name; got != name {
			t.Errorf("%s is of kind %q", name, got)
		}
	}
	if len(k.all) != 3 {
		t.Errorf("%d kinds, want 3", len(k.all))
	}
}
