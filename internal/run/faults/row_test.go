//go:build long || slow

package faults

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"seedbed.example/internal/core/faultkind"
)

func TestTableHasEachTypeOfFault(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	method := regexp.MustCompile(`(?m)^func \((?:\w+ )?(\w+)\) row\(\) row`)
	found := 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range method.FindAllStringSubmatch(string(source), -1) {
			found++
			isListed := func(f Fault) bool { return reflect.TypeOf(f).Name() == match[1] }
			if !slices.ContainsFunc(table, isListed) {
				t.Errorf("%s has the type %s: add the line %[2]s{} to the table in kind.go", file, match[1])
			}
		}
	}
	if found < len(table) {
		t.Errorf("the table has %d lines for %d types", len(table), found)
	}
}

func TestRowsAreComplete(t *testing.T) {
	families := []string{Links, Machines, Clocks, Disks, Databases, Operations}
	for i := range kinds {
		k := &kinds[i]
		require := func(holds bool, what string) {
			if !holds {
				t.Errorf("the kind %T needs %s: see row.go", k.sample, what)
			}
		}
		require(k.id != "" && kindWithID(k.id) == k, "an id that no other kind has")
		require(slices.Contains(families, k.family), "a family, such as Links or Machines")
		require(k.summary != "" && k.standsFor != "", "a summary and standsFor")
		for _, p := range k.Parameters {
			require(p.ID != "" && p.Summary != "", "the tags json and doc for each field")
		}
		for _, other := range append([]faultkind.ID{k.relative, k.part}, k.effects...) {
			require(other == "" || kindWithID(other) != &noKind, "only other kinds in effects, relative and part")
		}

		g := &k.generator
		require(g.make != nil || k.drawnBy != "", "a generator with the function make, or else drawnBy")
		require(g.make == nil || k.drawnBy != "" || g.max > 0 || g.each != nil || g.series != nil || k.id == faultkind.Rollback,
			"a generator with max, each or series, without which it draws nothing")
		isForNodes := g.make != nil && g.needs == nil
		require(!isForNodes || k.damagesData || k.id == faultkind.EmptyDisk || k.worst != nil, "the function worst")
		require(!k.takesDown && !k.damagesData || k.victims >= 0, "its victims in a field Node or Nodes")
		_, changesClocks := k.sample.(clockChanger)
		require(k.family != Clocks || changesClocks, "the method clockError")
		require(k.aim == nil || k.aim.verb != "" && k.aim.fault != nil, "an aim with a verb and a fault")
	}
}
