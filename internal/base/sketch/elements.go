package sketch

import (
	"cmp"
	"slices"

	"seedbed.example/internal/base/sorted"
)

// manyElements is from how many elements on a collection is compared with others.
const manyElements = 8

// elementsOf chooses the elements of a list or a map. If there is no room for all, it keeps those in which the collection
// differs from the others of the report.
func (d *draft) elementsOf(v *Value, repeated bool) excerpt {
	e, c := whole(v), d.census.classOf(v)
	most := d.elements
	// A ring buffer or a table of slots is mostly empty.
	isZero := func(i int) bool { return v.items[i].Value.zero }
	filled := slices.DeleteFunc(slices.Clone(e.indexes), isZero)
	if v.kind == listKind && len(e.indexes)-len(filled) > 2*manyElements {
		e.indexes = filled
	}
	if repeated && v.size > maxText {
		most = min(cmp.Or(most, 2), 2)
	}
	if d.terse && v.kind == listKind {
		e.indexes = slices.DeleteFunc(e.indexes, func(i int) bool { return d.isWithinKnownRun(v, c, i) })
	}
	if c == nil || most == 0 || len(e.indexes) <= most {
		return e
	}

	sharing := make([]int, len(v.items)) // how many large collections have each element
	sameType := make(map[*variety]int)
	for i, part := range c.parts {
		sharing[i] = d.census.sharing[member{v.items[i].Name, part}]
		sameType[part.variety]++
	}
	// To show other elements of a large collection each time would suggest that it has changed.
	isSmall := len(v.items) <= 2*manyElements
	sorted.StableFunc(e.indexes, func(a, b int) int {
		return cmp.Or(
			sharing[a]-sharing[b],
			compareBools(sameType[c.parts[a].variety] > manyElements, sameType[c.parts[b].variety] > manyElements),
			compareBools(v.items[a].Value.zero, v.items[b].Value.zero),
			compareBools(isSmall && d.hasShown(c.parts[a]), isSmall && d.hasShown(c.parts[b])),
			b-a, // the last are mostly the latest
		)
	})

	// One example is enough for what all large collections of this sort have.
	background := sharing[e.indexes[len(e.indexes)-1]]
	differing := slices.IndexFunc(e.indexes, func(i int) bool { return sharing[i] == background })
	if background > 1 && len(e.indexes)-differing > manyElements {
		most = min(most, max(differing, 1))
	}
	if differing == 0 && v.kind == mapKind {
		e.lacks = d.lackedKeys(v)
	}
	e.indexes = e.indexes[:most]
	slices.Sort(e.indexes)
	return e
}

// lackedKeys returns the few keys by which another large map of the report exceeds one, or nil.
func (d *draft) lackedKeys(v *Value) []string {
	const most = 3
	for _, other := range d.census.maps {
		more := len(other.items) - len(v.items)
		if more < 1 || more > most {
			continue
		}
		var lacks []string
		for _, item := range other.items {
			if v.entry(item.Name) == nil && len(lacks) <= more {
				lacks = append(lacks, d.key(item.Name))
			}
		}
		if len(lacks) == more {
			return lacks
		}
	}
	return nil
}

// isWithinKnownRun reports whether an element of a list is a struct that was shown between the same two others, as the entries
// of a log are when it is sent again.
func (d *draft) isWithinKnownRun(v *Value, c *class, i int) bool {
	if i == 0 || i == len(v.items)-1 || v.items[i].Value.kind != structKind || !d.isRepeat(c.parts[i]) {
		return false
	}
	return d.hasShown(d.census.succession(c, i)) && d.hasShown(d.census.succession(c, i+1))
}

// noteSuccessions notes which neighbors an excerpt of a list shows.
func (d *draft) noteSuccessions(c *class, e excerpt) {
	for n := 1; n < len(e.indexes); n++ {
		if e.indexes[n] == e.indexes[n-1]+1 {
			d.shown[d.census.succession(c, e.indexes[n])] = 1
		}
	}
}
