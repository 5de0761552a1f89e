package lsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"sort"

	"seedbed.example/protocols/encoding"
	"seedbed.example/storage"
)

// A table is a file of sorted entries, which never changes: blocks of entries, and then a
// frame with the index and the filter, which are also kept in memory.
type table struct {
	number   uint64 // of the file
	file     storage.File
	size     int // of the file, in bytes
	smallest []byte
	index    []block
	filter   filter
}

// A block is a frame with entries.
type block struct {
	last         []byte // key
	offset, size int    // in the file
}

func tableName(number uint64) string { return fmt.Sprint("table ", number) }

func (t *table) largest() []byte { return t.index[len(t.index)-1].last }

// covers reports whether the key is between the smallest and the largest one of the table.
func (t *table) covers(key []byte) bool {
	return bytes.Compare(t.smallest, key) <= 0 && bytes.Compare(key, t.largest()) <= 0
}

// find returns the first block that may contain the key or one after it.
func (t *table) find(key []byte) int {
	return sort.Search(len(t.index), func(i int) bool { return bytes.Compare(t.index[i].last, key) >= 0 })
}

// A tableWriter writes a table, a block at a time.
type tableWriter struct {
	table   *table
	options *Options
	block   []byte // a frame that has begun
	last    []byte // key written
	hashes  []uint64
}

func newTableWriter(disk storage.Disk, number uint64, o *Options) (*tableWriter, error) {
	file, err := disk.Create(tableName(number))
	return &tableWriter{table: &table{number: number, file: file}, options: o, block: beginFrame(nil)}, err
}

// add appends an entry. The caller may then change its memory.
func (w *tableWriter) add(e *entry) error {
	if len(w.hashes) == 0 {
		w.table.smallest = bytes.Clone(e.key)
	}
	if len(w.hashes) == 0 || !bytes.Equal(e.key, w.last) {
		w.last = append(w.last[:0], e.key...)
		w.hashes = append(w.hashes, hashKey(e.key))
	}
	if w.block = e.appendTo(w.block); len(w.block) < w.options.Block {
		return nil
	}
	return w.endBlock()
}

func (w *tableWriter) endBlock() error {
	if len(w.block) == frameHeader {
		return nil
	}
	w.table.index = append(w.table.index, block{bytes.Clone(w.last), w.table.size, len(w.block)})
	return w.write()
}

// write writes the current frame, and begins another one.
func (w *tableWriter) write() error {
	endFrame(w.block)
	w.table.size += len(w.block)
	_, err := w.table.file.Write(w.block)
	w.block = beginFrame(w.block[:0])
	return err
}

// finish returns the table after it has become durable, except for its name. The table has
// at least one entry.
func (w *tableWriter) finish() (*table, error) {
	if err := w.endBlock(); err != nil {
		return nil, err
	}
	t := w.table
	t.filter = newFilter(w.hashes)
	w.block = encoding.AppendBytes(encoding.AppendBytes(w.block, t.smallest), t.filter)
	for _, b := range t.index {
		w.block = encoding.AppendUvarint(encoding.AppendBytes(w.block, b.last), uint64(b.size))
	}
	if err := w.write(); err != nil {
		return nil, err
	}
	return t, w.options.Rules.SyncTable(t.file)
}

// blocksEnd returns where the blocks end and the index begins.
func (t *table) blocksEnd() int {
	last := t.index[len(t.index)-1]
	return last.offset + last.size
}

// openTable opens a table whose index begins at an offset.
func openTable(disk storage.Disk, number uint64, index int) (*table, error) {
	t := &table{number: number}
	var err error
	if t.file, err = disk.Open(tableName(number)); err != nil {
		return nil, missing(tableName(number), err)
	}
	size, err := t.file.Size()
	if err != nil {
		return nil, err
	}
	t.size = int(size)
	data := make([]byte, max(0, t.size-index))
	if _, err := t.file.ReadAt(data, int64(index)); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	r := encoding.Reader{Data: readFrame(data)}
	t.smallest, t.filter = r.Shared(), r.Shared()
	for offset := 0; len(r.Data) > 0; {
		b := block{last: r.Shared(), offset: offset, size: int(r.Uvarint())}
		t.index = append(t.index, b)
		offset += b.size
	}
	if r.End() != nil || len(t.index) == 0 || t.blocksEnd() != index {
		return nil, fmt.Errorf("the index of %s: %w", tableName(number), errCorrupt)
	}
	return t, nil
}

// A cursor walks through the entries of a memtable or a table in their order. It can be used
// again for another one.
type cursor struct {
	entries []entry // those that are left of the memtable or of the current block
	table   *table  // nil for a memtable
	next    int     // block
	read    *int    // counts the blocks that it has read

	buffer  []byte  // the current block
	decoded []entry // in it
}

// unread is greater than all sequence numbers.
const unread = math.MaxUint64

// seek moves to the first entry of a table that is not before (key, number). It reads no block
// before it has to: if the table begins after the key, the cursor is at an entry that stands for
// the whole table. It sorts before the first one, and has the number [unread].
func (c *cursor) seek(t *table, key []byte, number uint64) error {
	c.table, c.next, c.entries = t, 0, nil
	if bytes.Compare(key, t.smallest) < 0 {
		c.decoded = append(c.decoded[:0], entry{key: t.smallest, number: unread})
		c.entries = c.decoded
		return nil
	}
	for c.next = t.find(key); c.next < len(t.index) && len(c.entries) == 0; {
		if err := c.load(); err != nil {
			return err
		}
		// If it is not in this block, the next one has older versions of the key, or what follows it.
		c.entries = c.entries[search(c.entries, key, number):]
	}
	return nil
}

// load reads the next block.
func (c *cursor) load() error {
	b := c.table.index[c.next]
	c.next++
	*c.read++
	c.buffer = slices.Grow(c.buffer[:0], b.size)[:b.size]
	if _, err := c.table.file.ReadAt(c.buffer, int64(b.offset)); err != nil {
		return err
	}
	var err error
	c.decoded, err = decodeEntries(c.decoded[:0], readFrame(c.buffer))
	if c.entries = c.decoded; err != nil || len(c.entries) == 0 {
		return fmt.Errorf("block %d of %s: %w", c.next, tableName(c.table.number), errCorrupt)
	}
	return nil
}

// advance moves to the next entry. At the end there are no entries left.
func (c *cursor) advance() error {
	if c.entries = c.entries[1:]; len(c.entries) == 0 && c.table != nil && c.next < len(c.table.index) {
		return c.load()
	}
	return nil
}
