package simdisk

// A Template is the contents of a file that many disks have from the beginning. They share its memory until they change it.
// Any goroutine may use it.
type Template struct {
	data contents
	size int
}

// NewTemplate returns a template with some bytes, which nobody may change afterwards.
func NewTemplate(data []byte) *Template {
	t := &Template{size: len(data)}
	t.data.head = data[:min(len(data), headSize)]
	offset := headSize
	for ; offset+pageSize <= len(data); offset += pageSize {
		t.data.setPage(offset, (*page)(data[offset:]))
	}
	if offset < len(data) {
		t.data.write(data[offset:], offset)
	}
	for i := range t.data.groups {
		t.data.groups[i].shared = true
	}
	return t
}

// Fill writes the contents of a file that is to be installed.
func (n *Inode) Fill(data []byte) {
	n.put(data, 0)
	n.fillBlocks(len(data))
}

// FillFrom is [Inode.Fill] for an empty file and a template.
func (n *Inode) FillFrom(t *Template) {
	n.data, n.size = t.data.clone(), t.size
	n.fillBlocks(t.size)
}

// fillBlocks notes that the first bytes of a file are on the disk.
func (n *Inode) fillBlocks(size int) {
	blocks := blocksOf(0, size)
	n.written.add(blocks)
	n.filled.add(blocks)
	if n.installed > 0 {
		n.installed = max(n.installed, blocks.to+1)
	}
	n.take(blocks)
}
