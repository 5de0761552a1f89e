package watch

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"testing"
	"time"
	"unsafe"

	"pgregory.net/rapid"
)

// thing has fields of all types that messages can contain.
type thing struct {
	Flag    bool
	small   int8
	wide    uint64
	ratio   float32
	turn    complex128
	name    string
	data    []byte
	list    []int32
	pair    [2]uint16
	next    *thing
	inside  any
	table   map[string]*thing
	byPlace map[[2]int]float64
	_       struct{}
}

// degrees is a type other than int with the same values.
type degrees int

func drawThing(t *rapid.T, depth int) *thing {
	v := &thing{
		Flag: rapid.Bool().Draw(t, "flag"), small: rapid.Int8().Draw(t, "small"), wide: rapid.Uint64().Draw(t, "wide"),
		ratio: rapid.Float32().Draw(t, "ratio"), turn: complex(rapid.Float64().Draw(t, "real"), rapid.Float64().Draw(t, "imaginary")),
		name: rapid.String().Draw(t, "name"), data: rapid.SliceOfN(rapid.Byte(), 0, 20).Draw(t, "data"),
		list:    rapid.SliceOfN(rapid.Int32(), 0, 5).Draw(t, "list"),
		pair:    [2]uint16{rapid.Uint16().Draw(t, "left"), rapid.Uint16().Draw(t, "right")},
		inside:  rapid.SampledFrom([]any{nil, 1, int64(1), "1", thing{small: 1}}).Draw(t, "inside"),
		byPlace: rapid.MapOfN(rapid.Custom(drawPlace), rapid.Float64(), 0, 12).Draw(t, "byPlace"),
	}
	if depth == 0 {
		return v
	}
	if rapid.Bool().Draw(t, "has next") {
		v.next = drawThing(t, depth-1)
	}
	v.table = make(map[string]*thing)
	for _, key := range rapid.SliceOfN(rapid.StringN(0, 3, 3), 0, 3).Draw(t, "keys") {
		v.table[key] = drawThing(t, depth-1)
	}
	return v
}

func drawPlace(t *rapid.T) [2]int { return [2]int{rapid.Int().Draw(t, "x"), rapid.Int().Draw(t, "y")} }

// copyOf returns a deep copy of v.
func copyOf(v *thing) *thing {
	if v == nil {
		return nil
	}
	c := *v
	c.data, c.list = slices.Clone(v.data), slices.Clone(v.list)
	c.next = copyOf(v.next)
	if v.table != nil {
		c.table = make(map[string]*thing)
		for key := range v.table {
			c.table[key] = copyOf(v.table[key])
		}
	}
	c.byPlace = maps.Clone(v.byPlace)
	return &c
}

// changes returns a function for each possible change of v.
func changes(v *thing) []func() {
	all := []func(){
		func() { v.Flag = !v.Flag },
		func() { v.small++ },
		func() { v.wide ^= 1 << 63 },
		func() { v.ratio = math.Float32frombits(math.Float32bits(v.ratio) ^ 1) },
		func() { v.turn = complex(real(v.turn), math.Float64frombits(math.Float64bits(imag(v.turn))^1)) },
		func() { v.turn = complex(math.Float64frombits(math.Float64bits(real(v.turn))^1), imag(v.turn)) },
		func() { v.name += "x" },
		func() { v.data = append(v.data, 0) },
		func() { v.list = append(v.list, 0) },
		func() { v.pair[1]++ },
		func() { v.byPlace[[2]int{1 << 30, len(v.byPlace)}] = 0 },
		func() {
			if _, ok := v.inside.(int); ok {
				v.inside = degrees(1)
			} else {
				v.inside = 1
			}
		},
		func() {
			if v.next == nil {
				v.next = &thing{}
			} else {
				v.next = nil
			}
		},
	}
	for i := range v.data {
		all = append(all, func() { v.data[i]++ })
	}
	for i := range v.list {
		all = append(all, func() { v.list[i]++ })
	}
	for place, value := range v.byPlace {
		all = append(all, func() { v.byPlace[place] = value + 1 + math.Abs(value) }, func() { delete(v.byPlace, place) })
	}
	for _, key := range slices.Sorted(maps.Keys(v.table)) {
		all = append(all, func() { v.table[key] = nil }, func() { delete(v.table, key) })
		all = append(all, changes(v.table[key])...)
	}
	if v.next != nil {
		all = append(all, changes(v.next)...)
	}
	return all
}

func fingerprint(v any) digest {
	print, _ := new(fingerprinter).fingerprint(v)
	return print
}

func TestFingerprintDependsOnEveryPartOfTheValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		v := drawThing(t, 2)
		c := copyOf(v)
		want := fingerprint(v)
		if got := fingerprint(c); got != want {
			t.Fatalf("fingerprint %v, that of a copy is %v", want, got)
		}
		places := changes(c)
		place := rapid.IntRange(0, len(places)-1).Draw(t, "place")
		places[place]()
		if got := fingerprint(c); got == want {
			t.Fatalf("change %d of %d does not change the fingerprint", place, len(places))
		}
	})
}

func TestFingerprintsOfNilAndEmptyValuesDiffer(t *testing.T) {
	seen := make(map[digest]any)
	for _, v := range []any{nil, []int(nil), []int{}, [0]int{}, map[int]int(nil), map[int]int{}, (*int)(nil), new(int), 0, uint(0), "", false, []string{""}, [][]int{nil}, [][]int{{}}} {
		print := fingerprint(&v)
		if other, ok := seen[print]; ok {
			t.Errorf("%#v and %#v have the same fingerprint", other, v)
		}
		seen[print] = v
	}
}

func TestFingerprintOfCyclicValue(t *testing.T) {
	v := &thing{table: make(map[string]*thing)}
	v.next, v.table["self"], v.inside = v, v, []any{v}
	w := &thing{table: make(map[string]*thing)}
	w.next, w.table["self"], w.inside = w, w, []any{w}
	if fingerprint(v) != fingerprint(w) {
		t.Error("equal values have different fingerprints")
	}
	w.small++
	if fingerprint(v) == fingerprint(w) {
		t.Error("a change does not change the fingerprint")
	}
}

func TestFingerprintDependsOnEveryPartOfALargeValue(t *testing.T) {
	ballast := make([]byte, 8*fingerprintValues+8)
	rapid.Check(t, func(t *rapid.T) {
		v := drawThing(t, 2)
		var large any = []any{ballast, v}
		want := fingerprint(large)
		if got := fingerprint(large); got != want {
			t.Fatalf("the fingerprint was %v, and is now %v", want, got)
		}
		places := changes(v)
		place := rapid.IntRange(0, len(places)-1).Draw(t, "place")
		places[place]()
		if fingerprint(large) == want {
			t.Fatalf("change %d of %d does not change the fingerprint", place, len(places))
		}
	})
}

func TestNoValueIsTooLargeForAFingerprint(t *testing.T) {
	end := &thing{}
	deep, shared := end, end
	for range 100 * fingerprintDepth {
		deep = &thing{next: deep}
	}
	for range 100 { // it has 2^100 paths
		shared = &thing{next: shared, inside: shared}
	}
	wide := make(map[int]map[int][]int)
	for i := range 1000 {
		wide[i] = map[int][]int{0: make([]int, i)}
	}
	data := make([]byte, 3<<20)
	text := unsafe.String(&data[0], len(data))
	entries := make([]*int, 2*fingerprintValues)
	for i := range entries {
		entries[i] = new(i)
	}
	for name, c := range map[string]struct {
		value  any
		change func()
	}{
		"a long chain":       {deep, func() { end.small++ }},
		"shared objects":     {shared, func() { end.small++ }},
		"maps":               {wide, func() { wide[500][0][77]++ }},
		"bytes":              {data, func() { data[len(data)/2+1]++ }},
		"one text, repeated": {slices.Repeat([]string{text}, 100_000), func() { data[len(data)-1]++ }},
		"pointers in order":  {entries, func() { entries[7], entries[8] = entries[8], entries[7] }},
	} {
		before := fingerprint(c.value)
		if fingerprint(c.value) != before {
			t.Errorf("%s: the fingerprint changes by itself", name)
		}
		c.change()
		if fingerprint(c.value) == before {
			t.Errorf("%s: a change does not change the fingerprint", name)
		}
	}
}

// Printing a time fills a cache of its location.
func TestFingerprintIgnoresCacheOfLocation(t *testing.T) {
	at := time.Unix(1, 0)
	want := fingerprint(at)
	_ = at.String()
	if got := fingerprint(at); got != want {
		t.Error("printing a time changes its fingerprint")
	}
	if fingerprint(at.Add(1)) == want || fingerprint(at.UTC()) == want {
		t.Error("another time has the same fingerprint")
	}
}

func TestFingerprintIgnoresCacheOfProtocolBuffers(t *testing.T) {
	type message struct {
		text      string
		sizeCache int32
	}
	m := &message{text: "x"}
	before := fingerprint(m)
	m.sizeCache = 3
	if after := fingerprint(m); after != before {
		t.Error("the fingerprint of a message changes when its size is known")
	}
}

// The guard's sample depends on these counts.
func TestFingerprintCountsValues(t *testing.T) {
	type padded struct {
		flag bool
		n    int64
	}
	for _, c := range []struct {
		value any
		want  int
	}{
		{nil, 1}, {7, 1}, {new(7), 2}, {padded{flag: true, n: 1}, 3}, {[3]padded{}, 10}, {[2][3]int{}, 9}, {make([]int, 5), 6},
		{make([]byte, 80), 11}, {"eight by", 2}, {[]any{nil, 1}, 5}, {map[int]padded{1: {}}, 5},
	} {
		if _, got := new(fingerprinter).fingerprint(c.value); got != c.want {
			t.Errorf("%#v has %d values, want %d", c.value, got, c.want)
		}
	}
}

// An interface holds a value of one pointer itself, and any other one by a pointer.
func TestFingerprintLooksIntoInterfaces(t *testing.T) {
	n := 1
	type wrapped struct{ n *int }
	type holder struct{ fmt.Stringer }
	for _, v := range []any{
		&n, wrapped{&n}, [1]*int{&n}, [2]*int{nil, &n}, map[int]*int{0: &n}, map[*int]int{&n: 0}, []any{wrapped{&n}},
		holder{counted{&n}}, holder{&counted{&n}},
	} {
		before := fingerprint(v)
		n++
		if fingerprint(v) == before {
			t.Errorf("a change does not change the fingerprint of a %T", v)
		}
	}
}

type counted struct{ n *int }

func (c counted) String() string { return fmt.Sprint(*c.n) }

func TestFingerprintIgnoresPadding(t *testing.T) {
	inner := make([]struct {
		flag bool
		n    int64
	}, 2)
	trailing := make([]struct {
		n    int64
		flag bool
	}, 2)
	values := []any{inner, trailing}
	before := fingerprint(values)
	*(*byte)(unsafe.Add(unsafe.Pointer(&inner[0].flag), 1)) = 1
	*(*byte)(unsafe.Add(unsafe.Pointer(&trailing[0].flag), 1)) = 1
	if fingerprint(values) != before {
		t.Error("the fingerprint depends on the bytes between fields")
	}
}

func TestFingerprintDependsOnEachByte(t *testing.T) {
	for size := range 50 {
		data := make([]byte, size)
		before := fingerprint(data)
		for i := range data {
			data[i] = 1
			if fingerprint(data) == before {
				t.Errorf("byte %d of %d does not count", i, size)
			}
			data[i] = 0
		}
	}
}
