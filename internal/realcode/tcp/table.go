package tcp

import "net/netip"

// A table finds connections by their two addresses. A map would do the same, but its order and
// layout depend on random numbers of the Go runtime.
type table struct {
	buckets []*Conn // a power of two; those with the same hash are linked by sibling
	count   int
}

func hash(local, remote netip.AddrPort) uint {
	return uint(remote.Port())*0x9e3779b1 ^ uint(local.Port())
}

func (t *table) find(local, remote netip.AddrPort) *Conn {
	if t.count == 0 {
		return nil
	}
	c := t.buckets[hash(local, remote)&uint(len(t.buckets)-1)]
	for c != nil && (c.remote != remote || c.local != local) {
		c = c.sibling
	}
	return c
}

func (t *table) add(c *Conn) {
	if t.count == len(t.buckets) {
		old := t.buckets
		t.buckets = make([]*Conn, max(16, 2*len(old)))
		for _, c := range old {
			for c != nil {
				next := c.sibling
				t.link(c)
				c = next
			}
		}
	}
	t.count++
	t.link(c)
}

func (t *table) link(c *Conn) {
	bucket := &t.buckets[hash(c.local, c.remote)&uint(len(t.buckets)-1)]
	c.sibling, *bucket = *bucket, c
}

// remove removes c if it is in the table.
func (t *table) remove(c *Conn) {
	if t.count == 0 {
		return
	}
	link := &t.buckets[hash(c.local, c.remote)&uint(len(t.buckets)-1)]
	for *link != nil && *link != c {
		link = &(*link).sibling
	}
	if *link == c {
		*link, c.sibling = c.sibling, nil
		t.count--
	}
}
