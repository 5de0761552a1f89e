//seedbed:allow it runs a real server

package pgserver

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
)

// To load the rows of a large table again takes longer than most runs. So its files are copied back instead, from the
// snapshot of the data directory. That is a hundred times as fast.

// largeTable is the size of rows from which that is done.
const largeTable = 128 << 10

// A relation is a table, its table of long values, or an index of one of them.
type relation struct{ oid, path string }

// findRelations fills in those of the large tables.
func (c *contents) findRelations(s *Server) {
	for i := range c.tables {
		t := &c.tables[i]
		if len(t.rows) < largeTable {
			continue
		}
		heaps := fmt.Sprintf("select %[1]s::oid union select reltoastrelid from pg_catalog.pg_class where oid = %[1]s", t.oid)
		for _, row := range s.Ask(fmt.Sprintf(`select oid, pg_catalog.pg_relation_filepath(oid) from pg_catalog.pg_class
			where oid in (%[1]s) or oid in (select indexrelid from pg_catalog.pg_index where indrelid in (%[1]s)) order by oid`, heaps)) {
			t.relations = append(t.relations, relation{row[0], row[1]})
		}
	}
}

// copyBack gives relations the files that they had when the snapshot was made. No session may use them meanwhile.
func (s *Server) copyBack(relations []relation) error {
	if len(relations) == 0 {
		return nil
	}
	var requests [][]byte
	for _, r := range relations {
		requests = append(requests, query("load 'seedbed forget "+r.oid+"'"))
	}
	if _, err := s.adminSession().exchange(requests...); err != nil {
		return err
	}
	return s.saved.open(func(data, saved *os.Root) error {
		for _, r := range relations {
			for _, name := range s.saved.names {
				if !r.hasFile(name) {
					continue
				}
				if err := overwriteFile(saved, data, name); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// hasFile reports whether a file belongs to the relation: its data, or a fork such as the map of its free space.
func (r relation) hasFile(name string) bool {
	suffix, ok := strings.CutPrefix(name, r.path)
	return ok && (suffix == "" || suffix[0] == '_' || suffix[0] == '.')
}

// overwriteFile copies into a file that exists, since backends may have it open.
func overwriteFile(from, to *os.Root, name string) error {
	source, err := from.Open(name)
	if err != nil {
		return err
	}
	defer source.Close()
	target, err := to.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Close())
}
