package main

import (
	"context"
	"fmt"
	"strings"
)

// A system can be searched.
type system interface {
	// open builds what the runs need. It may write to the directory scratch, which all systems share.
	open(ctx context.Context, scratch string) (sampler, error)
}

// groups has the function that finds a system, for the part of a row's name before the first slash. It gets the rest.
var groups = map[string]func(name string) (system, error){
	"injected":   findInjected,
	"flaws":      findFlaw,
	"miniatures": findMiniature,
	"shardkv":    findPatch,
	"background": findService,
	"examples":   findExample,
}

// findSystem returns the system of a row.
func findSystem(name string) (system, error) {
	group, rest, _ := strings.Cut(name, "/")
	find := groups[group]
	if find == nil {
		return nil, fmt.Errorf("there is no group %q: want one in internal/dev/catches/groups.go", group)
	}
	return find(rest)
}

// fixed ends the name of a system without its bug.
const fixed = "/fixed"

func findMiniature(name string) (system, error) {
	return goTest{dir: "internal/dev/catches/miniatures", name: "TestSearch/" + name, tags: "catches"}, nil
}

func findPatch(name string) (system, error) {
	test := goTest{dir: "examples/shardkv", inner: "kv", name: "TestGroup", onlyNodes: true}
	if "/"+name != fixed {
		test.patch = "bugs/" + name + ".patch"
	}
	return test, nil
}

func findService(name string) (system, error) {
	service, isFixed := strings.CutSuffix(name, fixed)
	test := goTest{dir: "integrations/background", name: "TestSearch/" + service}
	if !isFixed {
		test.variables = []string{"BROKEN=1"}
	}
	return test, nil
}

// examples are those with real code. The bugs of logstore and service have no switch.
var examples = map[string]goTest{
	"logstore":              {dir: "examples/logstore", name: "TestStore"},
	"service":               {dir: "examples/service", name: "TestUpgrade"},
	"postgres/fixed":        {dir: "examples/postgres", name: "TestOrders"},
	"postgres/lostupdate":   {dir: "examples/postgres", name: "TestOrders", variables: []string{"BUG=lostupdate"}},
	"postgres/retry":        {dir: "examples/postgres", name: "TestOrders", variables: []string{"BUG=retry"}},
	"postgres/dualwrite":    {dir: "examples/postgres", name: "TestOrders", variables: []string{"BUG=dualwrite"}},
	"redis-writes/fixed":    {dir: "examples/redis", name: "TestWrites"},
	"redis-writes/everysec": {dir: "examples/redis", name: "TestWrites", variables: []string{"APPENDFSYNC=everysec"}},
	"redis-lock/fixed":      {dir: "examples/redis", name: "TestInvoices"},
	"redis-lock/no-fencing": {dir: "examples/redis", name: "TestInvoices", variables: []string{"FENCING=false"}},
}

func findExample(name string) (system, error) {
	test, ok := examples[name]
	if !ok {
		return nil, fmt.Errorf("there is no example %q: want one in internal/dev/catches/groups.go", name)
	}
	return test, nil
}
