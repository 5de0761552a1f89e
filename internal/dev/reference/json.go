package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// printers says for which commands each file of package cli prints JSON. The page describes those without a name.
var printers = map[string]string{
	"app.go": "an error", "cache.go": "`cache`, `cache trim`", "check.go": "`check`",
	"doctor.go": "`doctor SCENARIO`", "doctortests.go": "`doctor PACKAGE`", "fleet.go": "`findings`",
	"hunt.go": "`hunt`", "replay.go": "`replay`", "replaytest.go": "`replay` of a Go test's file",
	"run.go": "`run`, `view`", "shrink.go": "`shrink`", "version.go": "`version`", "vet.go": "`vet`",
	"zoo.go": "`zoo`", "list.go": "", "compare.go": "", "services.go": "",
	"maelstromreport.go": "`maelstrom test`", "archive.go": "`learn archive`", "learngrade.go": "`learn grade`",
	"learnprepare.go": "`learn prepare`",
	"learnjson.go":    "`learn`<br>`learn check`<br>`learn start`, `hint`, `solution`",
}

// A schema collects the struct types that JSON output refers to.
type schema struct {
	source  *source
	objects map[string]*types.Named // by the names that the page gives them
	pending []string
	err     error
}

// jsonOutput describes the arguments of each call of the method print in package cli.
func (s *source) jsonOutput() (string, error) {
	c := &schema{source: s, objects: make(map[string]*types.Named)}
	cli := s.packages["cli"]
	printed := make(map[string][]string)
	for _, file := range cli.Syntax {
		name := filepath.Base(cli.Fset.File(file.Pos()).Name())
		for node := range ast.Preorder(file) {
			call, ok := node.(*ast.CallExpr)
			if !ok || types.ExprString(call.Fun) != "a.print" {
				continue
			}
			command, known := printers[name]
			if !known {
				return "", fmt.Errorf("cli/%s prints JSON: add it to printers", name)
			}
			if command != "" {
				printed[command] = append(printed[command], c.value(cli.TypesInfo, call.Args[0]))
			}
		}
	}
	rows := table{{"output of", "is"}}
	for _, command := range slices.Sorted(maps.Keys(printed)) {
		rows = append(rows, []string{command, strings.Join(slices.Compact(printed[command]), "<br>")})
	}
	tables := make(map[string]table)
	for len(c.pending) > 0 {
		name := c.pending[0]
		c.pending = c.pending[1:]
		tables[name] = c.fields(c.objects[name], false)
		for _, row := range tables[name] {
			field := strings.Trim(row[0], "`")
			row[2] = cmp.Or(meanings[name+"."+field], row[2], meanings[field])
			if row[2] == "" {
				c.err = errors.Join(c.err, fmt.Errorf("the field %s of %v needs a comment", field, c.objects[name]))
			}
		}
	}
	return rows.String() + describeObjects(tables), c.err
}

// value describes an expression. The keys of a map literal are its fields.
func (c *schema) value(info *types.Info, e ast.Expr) string {
	literal, ok := e.(*ast.CompositeLit)
	if _, isMap := info.TypeOf(e).(*types.Map); !ok || !isMap {
		return c.describe(info.TypeOf(e))
	}
	var fields []string
	for _, element := range literal.Elts {
		pair := element.(*ast.KeyValueExpr)
		name, _ := strconv.Unquote(types.ExprString(pair.Key))
		fields = append(fields, code(name)+": "+c.describe(info.TypeOf(pair.Value)))
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

func (c *schema) describe(t types.Type) string {
	methods := types.NewMethodSet(t)
	named, _ := types.Unalias(t).(*types.Named)
	switch {
	case methods.Lookup(nil, "MarshalText") != nil:
		return "string"
	case named != nil && named.Obj().Name() == "Plan":
		return "[fault plan](faults.md#fault-plans)"
	case methods.Lookup(nil, "MarshalJSON") != nil && named != nil && named.String() == "time.Time":
		return "string"
	case methods.Lookup(nil, "MarshalJSON") != nil:
		c.err = fmt.Errorf("%v has its own encoding: describe it", t)
	case t.String() == "time.Duration":
		return "nanoseconds"
	}
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		return c.describe(t.Elem())
	case *types.Slice:
		return "array of " + c.describe(t.Elem())
	case *types.Array:
		return "array of " + c.describe(t.Elem())
	case *types.Map:
		return "map to " + c.describe(t.Elem())
	case *types.Struct:
		if named != nil {
			return c.link(named)
		}
		return "object"
	case *types.Basic:
		switch {
		case t.Info()&types.IsBoolean != 0:
			return "boolean"
		case t.Info()&types.IsString != 0:
			return "string"
		}
		return "number"
	}
	return "any"
}

// link returns a link to the section of a struct type.
func (c *schema) link(t *types.Named) string {
	name := strings.TrimSuffix(t.Obj().Name(), "Object")
	p := t.Obj().Pkg().Name()
	if p == "engine" { // users know its types from its face
		p = "sim"
	}
	isStage := strings.Contains(t.Obj().Pkg().Path(), "/search/") && !slices.Contains([]string{"explore", "doctor", "vet", "whatif"}, p)
	if p != "cli" && !isStage {
		name = p + " " + name
	} else if t.Obj().Name() == "finding" { // findingObject is that of a fleet
		name = "vet finding"
	}
	name = strings.ToLower(regexp.MustCompile(`([a-z])([A-Z])`).ReplaceAllString(name, "$1 $2"))
	if known := c.objects[name]; known == nil {
		c.objects[name], c.pending = t, append(c.pending, name)
	} else if !types.Identical(known, t) {
		c.err = fmt.Errorf("%v and %v would both be called %q", known, t, name)
	}
	return linkToObject(name)
}

func linkToObject(name string) string {
	return fmt.Sprintf("[%s](#%s-object)", name, strings.ReplaceAll(name, " ", "-"))
}

// docLink matches a link of a doc comment, but not an index as in votes[b].
var docLink = regexp.MustCompile(`\B\[(.*?)]`)

// fields returns a row for each field that encoding/json writes.
func (c *schema) fields(t types.Type, optional bool) (rows table) {
	if pointer, ok := t.(*types.Pointer); ok {
		return c.fields(pointer.Elem(), true)
	}
	s := t.Underlying().(*types.Struct)
	var embedded table
	for i := range s.NumFields() {
		f := s.Field(i)
		name, options, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get("json"), ",")
		switch {
		case name == "" && f.Embedded():
			embedded = append(embedded, c.fields(f.Type(), optional)...)
		case name != "-" && f.Exported():
			kind := c.describe(f.Type())
			if optional || strings.Contains(options, "omit") {
				kind += optionalSuffix
			}
			// The links of a doc comment would lead nowhere here.
			meaning := docLink.ReplaceAllString(plain(c.source.comments[f.Pos()]), "`$1`")
			rows = append(rows, []string{code(cmp.Or(name, f.Name())), kind, meaning})
		}
	}
	for _, row := range embedded {
		if !slices.ContainsFunc(rows, func(outer []string) bool { return outer[0] == row[0] }) {
			rows = append(rows, row)
		}
	}
	return rows
}
