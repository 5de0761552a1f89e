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
	if repeated && v.size > maxText {
		most = min(cmp.Or(most, 2), 2)
	}
	if c == nil || most == 0 || len(e.indexes) <= most {
		return e
	}

	sharing := make([]int, len(v.items)) // how many large collections have each element
	for i, part := range c.parts {
		sharing[i] = d.census.sharing[member{v.items[i].Name, part}]
	}
	// Of equally rare elements, the last are mostly the latest.
	sorted.StableFunc(e.indexes, func(a, b int) int { return cmp.Or(sharing[a]-sharing[b], b-a) })

	// One example is enough for what all large collections of this sort have.
	background := sharing[e.indexes[len(e.indexes)-1]]
	differing := slices.IndexFunc(e.indexes, func(i int) bool { return sharing[i] == background })
	if background > 1 && len(e.indexes)-differing > manyElements {
		most = min(most, max(differing, 1))
	}
	e.indexes = e.indexes[:most]
	slices.Sort(e.indexes)
	return e
}
