package address

import (
	"errors"
	"fmt"
	"reflect"
	"time"
	"unsafe"

	"seedbed.example/sim"
)

type point struct{ X, Y int }

type linked struct{ next *point }

type named struct{ id int }

func (n *named) String() string { return "named" }

func client(p *sim.Process) {
	x, at, f := 1, &point{}, func() {}
	_ = fmt.Sprintf("%p", at)                               // want `%p: addresses differ from run to run`
	_ = fmt.Sprint(&x)                                      // want `printing &x: addresses differ`
	_ = fmt.Sprintf("%d %v", 1, f)                          // want `printing f: addresses differ`
	p.Log("%v", linked{at})                                 // want `printing linked.*: addresses differ`
	_ = fmt.Errorf("%v: %w", []*point{at}, errors.New("x")) // want `printing \[\]\*point.*: addresses differ`
	_ = uintptr(unsafe.Pointer(at))                         // want `uintptr.*: addresses differ`
	_ = reflect.ValueOf(at).Pointer()                       // want `reflect.Value.Pointer`

	_ = fmt.Sprint(at, *at, x, map[string]int{"b": 1, "a": 2}) // fmt sorts maps, and prints &{0 0}
	_ = fmt.Sprintf("%T of %5.2f%% %v", at, 1.0, &named{})
	_ = fmt.Sprintf("%v %v", []*named{{1}}, time.Time{})
	_ = fmt.Sprintf("%*d", 3, x)
	p.Log("%v at %v", any(at), p.Now())
	_ = unsafe.Add(unsafe.Pointer(at), 8)
	_ = unsafe.Sizeof(x)
}
