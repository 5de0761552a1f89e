package compare

import (
	"fmt"
	"io"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Migration replaces a database by a new one while users write. Only what they write meanwhile is compared.
type Migration struct{ Name, Summary string }

// Migrations are the ways that are compared.
var Migrations = []Migration{
	{"dual writes", "the application writes to the old database, and then to the new one"},
	{"change capture", "the application writes to the old database; its changes are copied to the new one, in their order"},
}

// A MigrationResult is how the databases differ at the end.
type MigrationResult struct {
	Migration string `json:"migration"`
	Writes    int    `json:"writes"` // that were acknowledged
	Rows      int    `json:"rows"`
	Differ    int    `json:"differ"` // rows that are not the same in both databases
	Example   string `json:"example,omitempty"`
}

type (
	writeRow    struct{ key, value string }
	readChanges struct{ after int } // asks for changes after this many
	changes     []writeRow
)

// A database answers writes, and can be asked for its changes.
type database struct {
	rows    map[string]string
	changes changes
}

func (d *database) serve(p *sim.Process) {
	for {
		from, m, err := p.Receive(sim.MaxTime)
		if err != nil {
			return
		}
		switch m := m.(type) {
		case writeRow:
			d.rows[m.key] = m.value
			d.changes = append(d.changes, m)
			p.Send(from, true)
		case readChanges:
			p.Send(from, d.changes[m.after:])
		}
	}
}

// RunMigration runs a migration for ten seconds. Two application servers write, and one of them crashes five times a
// second. Databases don't fail, and nothing is lost on the network.
func RunMigration(m Migration, seed uint64, set Settings) MigrationResult {
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	const end = 10 * time.Second
	rows, up := uint64(set.of(migrationRows)), set.duration(migrationCrashes)
	before, after := &database{rows: make(map[string]string)}, &database{rows: make(map[string]string)}
	old, successor := w.Serve("old database", before.serve), w.Serve("new database", after.serve)
	captured := m.Name == "change capture"
	r := MigrationResult{Migration: m.Name}
	for i := range 2 {
		life := 0
		server := w.Serve(fmt.Sprint("application ", i+1), func(p *sim.Process) {
			key := p.Rand("key")
			life++
			for n := 1; p.Elapsed() < end; n++ {
				row := writeRow{fmt.Sprint("row ", key.N(rows)), fmt.Sprintf("%d.%d.%d", i+1, life, n)}
				if _, err := p.Call(old, row, time.Second); err != nil {
					continue
				}
				if !captured {
					if _, err := p.Call(successor, row, time.Second); err != nil {
						continue
					}
				}
				r.Writes++
				p.Sleep(5 * time.Millisecond)
			}
		})
		for at := up; i == 0 && at < end; at += up {
			w.At(at, func() {
				w.Crash(server)
				w.Restart(server)
			})
		}
	}
	if captured {
		w.Serve("change capture", func(p *sim.Process) {
			for copied := 0; ; {
				answer, err := p.Call(old, readChanges{copied}, time.Second)
				if err != nil {
					continue
				}
				for _, row := range answer.(changes) {
					if _, err := p.Call(successor, row, time.Second); err != nil {
						break // it is copied again
					}
					copied++
				}
				p.Sleep(10 * time.Millisecond)
			}
		})
	}
	w.RunUntil(end + 5*time.Second)
	found := checkers.Converged([]checkers.Replica{{Name: "the old database", State: before.rows}, {Name: "the new one", State: after.rows}})
	r.Rows = len(before.rows)
	for key, value := range before.rows {
		if after.rows[key] != value {
			r.Differ++
		}
	}
	if len(found) > 0 {
		r.Example = found[0].Message
	}
	return r
}

// MigrationLesson says what the results show.
func MigrationLesson(r []MigrationResult) string {
	return fmt.Sprintf("After dual writes, %d of %d rows differ, because a server crashed between its two writes. After change capture, %d differ.", r[0].Differ, r[0].Rows, r[1].Differ)
}

// migrationComparison compares ways to move data to another database.
func migrationComparison() Comparison {
	const setup = `Two application servers write to a database that is to be replaced by another one. One of them crashes five times a second. After ten
seconds the rows of both databases are compared.`
	return study[Migration, MigrationResult]{
		id: "migration", question: "how do two databases stay the same while users write?", setup: setup,
		sliders:  []Slider{migrationCrashes, migrationRows},
		variants: Migrations, terms: each(Migrations, func(m Migration) Row { return Row{m.Name, m.Summary} }),
		run: RunMigration, lesson: MigrationLesson, charts: migrationCharts,
		table: func(table io.Writer, results []MigrationResult) {
			fmt.Fprintf(table, "\twrites\trows that differ\tsuch as\n")
			for _, r := range results {
				fmt.Fprintf(table, "%s\t%d\t%d of %d\t%s\n", r.Migration, r.Writes, r.Differ, r.Rows, r.Example)
			}
		},
	}.comparison()
}
