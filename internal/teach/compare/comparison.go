package compare

import (
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
)

// A Comparison answers a question by running several designs in the same simulation.
type Comparison struct {
	ID, Question string
	Setup        string // of the simulation, in lines
	OfDesigns    bool   // it compares [Designs], of which Run can be given some

	// Run runs a seed. If only is not empty, it has the prefixes of the names of the designs to run.
	Run func(seed uint64, only []string) (Report, error)
}

// A Report is the result of a comparison.
type Report struct {
	JSON  map[string]any
	Print func(Printer) // the same for people
}

// A Printer is where a report is printed. Its functions do what depends on the terminal.
type Printer struct {
	Out  io.Writer
	Bold func(...any) string
	Rows func([]Row) // prints them to Out
}

// A Row is a name and what it means.
type Row struct{ Name, Text string }

// All returns all comparisons.
func All() []Comparison {
	return slices.Concat(
		each(designComparisons, designComparison.comparison),
		each(Experiments(), experimentComparison),
		[]Comparison{
			alertsComparison(), migrationComparison(), compactionComparison(), shardingComparison(),
			isolationComparison(), commitComparison(), deliveryComparison(),
		})
}

// seeded returns a comparison whose only input is the seed.
func seeded(id, question, setup string, run func(seed uint64) Report) Comparison {
	return Comparison{
		ID: id, Question: question, Setup: paragraph(setup),
		Run: func(seed uint64, _ []string) (Report, error) { return run(seed), nil },
	}
}

// compared is the result of a comparison that prints one table.
type compared struct {
	results any   // as JSON
	rows    []Row // what is compared
	lesson  string
	table   func(table io.Writer)
	legend  string // of its columns
}

func tableComparison(id, question, setup string, run func(seed uint64) compared) Comparison {
	return seeded(id, question, setup, func(seed uint64) Report {
		c := run(seed)
		object := map[string]any{"comparison": id, "seed": seed, "results": c.results, "lesson": c.lesson}
		return Report{object, func(p Printer) {
			fmt.Fprintf(p.Out, "%s\n\n", paragraph(setup))
			p.Rows(c.rows)
			fmt.Fprintf(p.Out, "\n%s\n\n", paragraph(c.lesson))
			table := tabwriter.NewWriter(p.Out, 0, 0, 2, ' ', 0)
			c.table(table)
			table.Flush()
			if c.legend != "" {
				fmt.Fprintf(p.Out, "\n%s\n", paragraph(c.legend))
			}
		}}
	})
}
