package simdisk

import (
	"bytes"
	"cmp"
	"slices"
)

// contents are the bytes of a file. Those that were never written are zero and
// need no memory, so a file may be much larger than what it holds.
type contents struct {
	head   []byte      // the first bytes, at most headSize; those after it are zero
	groups []pageGroup // the bytes from headSize on, sorted
}

const (
	headSize  = 64 << 10
	pageSize  = BlockSize
	groupSize = 128 * pageSize
)

type page [pageSize]byte

// A pageGroup holds the pages from the offset number*groupSize on. Missing pages
// are zero.
type pageGroup struct {
	number int
	pages  *[groupSize / pageSize]*page
	shared bool // the pages belong to a [Template], and must not change
}

// own gives a shared group pages that may be changed.
func (g *pageGroup) own() {
	if g.shared {
		*g = g.copy()
	}
}

func (g *pageGroup) copy() pageGroup {
	pages := *g.pages
	for i, p := range pages {
		if p != nil {
			pages[i] = new(*p)
		}
	}
	return pageGroup{number: g.number, pages: &pages}
}

// clone returns contents with the same bytes, which change independently.
func (c *contents) clone() contents {
	groups := slices.Clone(c.groups)
	for i := range groups {
		if !groups[i].shared {
			groups[i] = groups[i].copy()
		}
	}
	return contents{head: slices.Clone(c.head), groups: groups}
}

// group returns the index of the group that contains the offset, or where it
// belongs.
func (c *contents) group(offset int) (index int, found bool) {
	number := offset / groupSize
	if last := len(c.groups) - 1; last >= 0 && c.groups[last].number <= number { // as for an append
		if c.groups[last].number == number {
			return last, true
		}
		return last + 1, false
	}
	return slices.BinarySearchFunc(c.groups, number, func(g pageGroup, number int) int { return cmp.Compare(g.number, number) })
}

// page returns the page that contains the offset, or nil if it is zero.
func (c *contents) page(offset int) *page {
	if i, found := c.group(offset); found {
		return c.groups[i].pages[offset%groupSize/pageSize]
	}
	return nil
}

// setPage replaces the page that contains the offset.
func (c *contents) setPage(offset int, p *page) {
	i, found := c.group(offset)
	if !found {
		c.groups = slices.Insert(c.groups, i, pageGroup{number: offset / groupSize, pages: new([groupSize / pageSize]*page)})
	}
	c.groups[i].own()
	c.groups[i].pages[offset%groupSize/pageSize] = p
}

// read copies the bytes from offset on to p.
func (c *contents) read(p []byte, offset int) {
	if offset < headSize {
		n := copy(p, c.head[min(offset, len(c.head)):])
		zero := max(n, min(len(p), headSize-offset))
		clear(p[n:zero])
		p, offset = p[zero:], offset+zero
	}
	for len(p) > 0 {
		n := min(len(p), pageSize-offset%pageSize)
		if page := c.page(offset); page != nil {
			copy(p[:n], page[offset%pageSize:])
		} else {
			clear(p[:n])
		}
		p, offset = p[n:], offset+n
	}
}

// holds reports whether the bytes from offset on are those of p, which are within a
// page.
func (c *contents) holds(p []byte, offset int) bool {
	var known []byte
	if offset < headSize {
		known = c.head[min(offset, len(c.head)):min(offset+len(p), len(c.head))]
	} else if page := c.page(offset); page != nil {
		known = page[offset%pageSize:][:len(p)]
	}
	return bytes.Equal(p[:len(known)], known) && bytes.Equal(p[len(known):], zeros[:len(p)-len(known)])
}

var zeros page

// write replaces the bytes from offset on by p.
func (c *contents) write(p []byte, offset int) {
	if offset < headSize && len(p) > 0 {
		n := min(len(p), headSize-offset)
		c.writeHead(p[:n], offset)
		p, offset = p[n:], offset+n
	}
	for len(p) > 0 {
		var at *page
		if i, found := c.group(offset); found {
			c.groups[i].own()
			at = c.groups[i].pages[offset%groupSize/pageSize]
		}
		if at == nil {
			at = new(page)
			c.setPage(offset, at)
		}
		n := copy(at[offset%pageSize:], p)
		p, offset = p[n:], offset+n
	}
}

func (c *contents) writeHead(p []byte, offset int) {
	end := offset + len(p)
	if end > cap(c.head) {
		wanted := 3 * end // for a log, which append would copy more often
		if len(c.head) == 0 {
			wanted = end + end/4 // most files get at most a few more records
		}
		c.head = append(make([]byte, 0, min(wanted, headSize)), c.head...)
	}
	if offset == len(c.head) {
		c.head = append(c.head, p...)
		return
	}
	if end > len(c.head) {
		c.head = append(c.head, make([]byte, end-len(c.head))...)
	}
	copy(c.head[offset:], p)
}

// A removedPage is a page that was cut off a file.
type removedPage struct {
	offset int
	page   *page
}

// cut makes the bytes from size on zero. It returns their pages, but does not
// keep what was in the head.
func (c *contents) cut(size int) []removedPage {
	if size < len(c.head) {
		c.head = c.head[:size]
	}
	var removed []removedPage
	first := max(size, headSize)
	start, _ := c.group(first)
	for i := start; i < len(c.groups); i++ {
		g := &c.groups[i]
		g.own()
		for j, p := range g.pages {
			offset := g.number*groupSize + j*pageSize
			if p == nil || offset+pageSize <= first {
				continue
			}
			removed = append(removed, removedPage{offset, p})
			g.pages[j] = nil
			if offset < first {
				rest := new(page)
				copy(rest[:first-offset], p[:])
				g.pages[j] = rest
			}
		}
	}
	if start < len(c.groups) && c.groups[start].number*groupSize < first {
		start++
	}
	clear(c.groups[start:])
	c.groups = c.groups[:start]
	return removed
}

// restore puts pages back that were cut off at size.
func (c *contents) restore(removed []removedPage, size int) {
	for _, r := range removed {
		if r.offset < size {
			copy(r.page[:size-r.offset], c.page(r.offset)[:])
		}
		c.setPage(r.offset, r.page)
	}
}

// each calls f for all parts that take memory.
func (c *contents) each(f func(offset int, p []byte)) {
	f(0, c.head)
	for _, g := range c.groups {
		for i, p := range g.pages {
			if p != nil {
				f(g.number*groupSize+i*pageSize, p[:])
			}
		}
	}
}
