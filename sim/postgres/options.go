package postgres

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/pgserver"
	"seedbed.example/sim"
)

// Options describe the database with which each run starts. It is made once for each process of the test, by Migrations,
// MigrateWith, Schema and Migrate in this order. Without any of them it is empty.
type Options struct {
	// Migrations has files whose names end in .sql, which psql runs in the order of their names. Numbers in those are
	// compared by their values. The files and sections with which golang-migrate, goose, dbmate, tern, sql-migrate and
	// Flyway undo a migration are left out.
	Migrations fs.FS
	// MigrateWith is a program that migrates the database, usually the command of the service itself. It runs before the
	// first run, until it exits or has not changed the schema for 5 seconds. It can use the other servers of the world,
	// but only this database keeps what it has written.
	MigrateWith sim.Command
	// Schema is a script for psql, such as some statements or the output of pg_dump.
	Schema string
	// Migrate is called outside the simulation with a URL of the database, for example to run a migration library. It
	// must do the same each time that a test calls it, and close its connections.
	Migrate func(url string) error

	// Settings are parameters of the server, as in postgresql.conf: {"lock_timeout": "2s"}.
	Settings map[string]string
}

// An address is what a URL says.
type address struct {
	host                     string
	port                     uint16
	user, password, database string
}

const wantURL = `want one such as "postgres://user:password@postgres:5432/database"`

var hostName = regexp.MustCompile(`^[A-Za-z0-9_.-]*[A-Za-z_-][A-Za-z0-9_.-]*$`)

func parseURL(text string) (a address, err error) {
	u, err := url.Parse(text)
	if err != nil {
		return a, fmt.Errorf("%w: %s", err, wantURL)
	}
	port, err := strconv.ParseUint(cmp.Or(u.Port(), "5432"), 10, 16)
	switch a.host = u.Hostname(); {
	case u.Scheme != "postgres" && u.Scheme != "postgresql" || err != nil || port == 0:
		return a, fmt.Errorf("%q is no URL of a database: %s", text, wantURL)
	case !hostName.MatchString(a.host) || a.host == "localhost":
		return a, fmt.Errorf("the URL has the host %q, but that is the name of the server in the world, by which other "+
			"machines reach it: %s", a.host, wantURL)
	}
	a.port, a.user = uint16(port), cmp.Or(u.User.Username(), "postgres")
	a.password, _ = u.User.Password()
	a.database = cmp.Or(strings.TrimPrefix(u.Path, "/"), a.user)
	return a, nil
}

// config returns the configuration of the server. Origin tells apart closures of one function in different tests.
func (o *Options) config(a address, origin string) (c pgserver.Config, err error) {
	c = pgserver.Config{User: a.user, Password: a.password, Database: a.database, Schema: o.Schema, Migrate: o.Migrate}
	c.Settings = make(map[string]string)
	for _, name := range slices.Sorted(maps.Keys(o.Settings)) {
		c.Settings[strings.ToLower(name)] = o.Settings[name]
	}
	if o.Migrations != nil {
		testinputs.Tree(o.Migrations)
		if c.Migrations, err = readMigrations(o.Migrations); err != nil {
			return c, fmt.Errorf("Options.Migrations: %w", err)
		}
	}
	if o.Migrate != nil {
		function := runtime.FuncForPC(reflect.ValueOf(o.Migrate).Pointer()) //seedbed:allow only its name is used
		c.MigrateID = fmt.Sprint(origin, " ", a.host, " ", function.Name())
	}
	if p := o.MigrateWith; p.Package != "" {
		c.MigrateID += fmt.Sprintf(" %s %d %q", a.host, a.port,
			[]any{p.Package, p.Dir, p.Tags, p.LDFlags, p.CGOEnabled, p.Args, p.Env, p.Stdin})
		if p.Files != nil { // which would take long to compare
			c.MigrateID += origin
		}
	} else if !reflect.ValueOf(p).IsZero() {
		return c, errors.New(`Options.MigrateWith has no Package: want a main package, such as "./cmd/server"`)
	}
	return c, c.Check()
}

var (
	undoFile    = regexp.MustCompile(`(?i:(^|\.)down\.sql$)|^U[\d._]+__`)
	undoSection = regexp.MustCompile(
		`(?im)^\s*--\s*(\+goose\s+down|\+migrate\s+down|migrate:down|-- create above / drop below ----)`)
	number = regexp.MustCompile(`\d+`)
)

// readMigrations also reads subdirectories, since an embed.FS has the files in one, and some tools one for each.
func readMigrations(files fs.FS) (scripts []pgserver.Script, err error) {
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		base := path.Base(name)
		switch hidden := name != "." && strings.HasPrefix(base, "."); {
		case err != nil:
			return err
		case hidden && entry.IsDir():
			return fs.SkipDir
		case hidden || entry.IsDir() || !strings.EqualFold(path.Ext(name), ".sql") || undoFile.MatchString(base):
			return nil
		}
		if up, ok := strings.CutSuffix(name, "_down.sql"); ok { // or it is such as add_thumbs_down.sql
			if _, err := fs.Stat(files, up+"_up.sql"); err == nil {
				return nil
			}
		}
		text, err := fs.ReadFile(files, name)
		if slices.Contains(text, 0) {
			return fmt.Errorf("%s has zero bytes, as UTF-16 has: want UTF-8", name)
		}
		if at := undoSection.FindIndex(text); at != nil {
			text = text[:at[0]]
		}
		scripts = append(scripts, pgserver.Script{Name: name, Text: string(text)})
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		if dir := reflect.ValueOf(files); dir.Kind() == reflect.String { // as that of os.DirFS is
			err = fmt.Errorf("there is no directory %s", dir)
		}
		return nil, fmt.Errorf("%w: a path is relative to the directory of the test", err)
	}
	if err == nil && len(scripts) == 0 {
		err = errors.New("it has no migration: want files such as 001_orders.sql")
	}
	slices.SortStableFunc(scripts, func(a, b pgserver.Script) int { return cmp.Compare(sortKey(a.Name), sortKey(b.Name)) })
	return scripts, err
}

// sortKey orders names by the values of their numbers, and Flyway's repeatable migrations last.
func sortKey(name string) string {
	key := number.ReplaceAllStringFunc(name, func(digits string) string { return fmt.Sprintf("%030s", digits) })
	if strings.HasPrefix(path.Base(name), "R__") {
		return "\xff" + key
	}
	return strings.ReplaceAll(key, "__", "\x00") // V1__ comes before V1.1__ and V1_1__
}
