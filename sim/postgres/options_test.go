package postgres

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
)

// The tests with a server are in integrations/postgres.

func TestOrderOfMigrations(t *testing.T) {
	for _, want := range [][]string{
		{"1_a.up.sql", "2_b.up.sql", "10_c.up.sql"},
		{"1_a_up.sql", "2_add_thumbs_down.sql"},
		{"V1__a.sql", "V1.1__b.sql", "V2__c.sql", "V10__d.sql", "R__views.sql"},
		{"20240101_a/up.sql", "20240102_b/migration.SQL"},
	} {
		files := fstest.MapFS{"2_b.down.sql": {}, "U2__c.sql": {}, "20240101_a/down.sql": {}, ".git/1.sql": {}, "._1.sql": {}}
		for _, name := range want {
			files[name], files[strings.Replace(name, "_up.", "_down.", 1)] = new(fstest.MapFile), new(fstest.MapFile)
		}
		scripts, err := readMigrations(files)
		var got []string
		for _, script := range scripts {
			got = append(got, script.Name)
		}
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("got %v, %v, want %v", got, err, want)
		}
	}
}

func TestUndoSectionsAreLeftOut(t *testing.T) {
	for _, marker := range []string{
		"-- +goose Down", "--+migrate down notransaction", "-- migrate:down", "---- create above / drop below ----",
	} {
		scripts, err := readMigrations(fstest.MapFS{"1.sql": {Data: []byte("create\r\n" + marker + "\r\ndrop")}})
		if err != nil || strings.TrimSpace(scripts[0].Text) != "create" {
			t.Errorf("%s: got %q, %v", marker, scripts, err)
		}
	}
}

func TestBadMigrations(t *testing.T) {
	for want, files := range map[string]fstest.MapFS{
		"it has no migration":        {"README.md": {}},
		"1.sql has zero bytes, as U": {"1.sql": {Data: []byte("\xff\xfes\x00")}},
	} {
		if _, err := readMigrations(files); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestURLs(t *testing.T) {
	for url, want := range map[string]string{
		"postgres://db": "{db 5432 postgres  postgres}",
		"postgresql://a:p%40ss@db.internal:6432/shop?sslmode=disable": "{db.internal 6432 a p@ss shop}",
		"postgres://a@db/":         "{db 5432 a  a}",
		"mysql://db/shop":          "is no URL of a database",
		"postgres://db:99999/shop": "is no URL of a database",
		"postgres://10.0.0.1/shop": `has the host "10.0.0.1"`,
		"postgres:///shop":         `has the host ""`,
	} {
		if got := fmt.Sprint(parseURL(url)); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", url, got, want)
		}
	}
}
