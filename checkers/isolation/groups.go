package isolation

// groups is a slice of items for each transaction or object, in a sixth of the memory that so many slices take. The groups are
// filled one after the other.
type groups[T any] struct {
	items []T
	begin []int32 // of each group in items, and of the one that is being filled
}

// newGroups returns groups with room for a number of groups and of items.
func newGroups[T any](number, items int) groups[T] {
	return groups[T]{items: make([]T, 0, items), begin: make([]int32, 1, number+1)}
}

// add adds an item to the group that is being filled.
func (g *groups[T]) add(item T) { g.items = append(g.items, item) }

// endGroup ends the group that is being filled, and begins the next one.
func (g *groups[T]) endGroup() { g.begin = append(g.begin, int32(len(g.items))) }

// of returns the items of a group that has ended.
func (g *groups[T]) of(group int32) []T { return g.items[g.begin[group]:g.begin[group+1]] }
