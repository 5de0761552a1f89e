package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"seedbed.example/internal/base/cachedir"
)

// An amount is a number of entries of the cache, and their size.
type amount struct {
	Entries int   `json:"entries"`
	Bytes   int64 `json:"bytes"`
}

func amountOf(entries []cachedir.Entry, kind string) (sum amount) {
	for _, e := range entries {
		if kind == "" || e.Kind.ID == kind {
			sum.Entries++
			sum.Bytes += e.Bytes
		}
	}
	return sum
}

func (m amount) size() string { return humanize.Bytes(uint64(m.Bytes)) }

func (m amount) text() string {
	if m.Entries == 1 {
		return "1 entry, " + m.size()
	}
	return fmt.Sprintf("%d entries, %s", m.Entries, m.size())
}

type cachedKind struct {
	cachedir.Kind
	amount
}

func (a *app) cacheCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "cache",
		Short: "show or trim Seedbed's cache",
		Long: `Cache prints where Seedbed keeps the files that it needs for Go tests and machines,
what is there and how large it is. Go's own build cache is not part of it.`,
		Example: `  seedbed cache
  seedbed cache trim
  seedbed cache trim --all`,
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error { return a.showCache() },
	}
	c.AddCommand(a.trimCommand())
	return c
}

func (a *app) showCache() error {
	dir, err := cachedir.Dir()
	if err != nil {
		return err
	}
	entries, err := cachedir.List(dir)
	if err != nil {
		return err
	}
	total := amountOf(entries, "")
	kinds := each(cachedir.Kinds(), func(k cachedir.Kind) cachedKind { return cachedKind{k, amountOf(entries, k.ID)} })
	if a.json() {
		a.print(map[string]any{"directory": dir, "entries": total.Entries, "bytes": total.Bytes, "kinds": kinds})
		return nil
	}
	fmt.Fprintf(a.out, "%s: %s\n", dir, total.text())
	for _, k := range kinds {
		if !k.Trimmed {
			k.Summary += "; never trimmed"
		}
		if k.Entries > 0 {
			fmt.Fprintf(a.out, "  %-10s %5d %7s  %s\n", k.ID, k.Entries, k.size(), k.Summary)
		}
	}
	return nil
}

func (a *app) trimCommand() *cobra.Command {
	var all bool
	var unused time.Duration
	c := &cobra.Command{
		Use:   "trim",
		Short: "remove what has not been used for a week, or all",
		Long: `Trim removes entries that Seedbed makes again when it needs them. It leaves the
findings of the embedded fleet server, and files that Seedbed has not written.

Tests may run meanwhile: it waits for "seedbed test" and for builds of binaries
with machines, and leaves binaries that are running. A shell with the settings of
"seedbed env" must run that command again if its overlay was removed.`,
		Example: `  seedbed cache trim --unused 24h`,
		Args:    cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			before := time.Now().Add(-unused)
			switch {
			case all && c.Flags().Changed("unused"):
				return errors.New("--all and --unused: want only one of them")
			case all:
				before = time.Time{}
			case unused <= 0:
				return fmt.Errorf("--unused %v: want a positive duration, or --all", unused)
			}
			dir, err := cachedir.Dir()
			if err != nil {
				return err
			}
			removed, running, err := cachedir.Trim(c.Context(), dir, before, func() {
				fmt.Fprintln(a.err, "waiting for tests that use the cache (Ctrl-C stops waiting)...")
			})
			if err == nil || len(removed) > 0 {
				a.printTrimmed(dir, amountOf(removed, ""), amountOf(running, ""))
			}
			return err
		},
	}
	c.Flags().BoolVar(&all, "all", false, "remove entries however recently they were used")
	c.Flags().DurationVar(&unused, "unused", 7*24*time.Hour, "remove entries that have not been used for `DURATION`")
	return c
}

func (a *app) printTrimmed(dir string, removed, running amount) {
	if a.json() {
		a.print(map[string]any{"directory": dir, "removed": removed, "running": running})
		return
	}
	fmt.Fprintf(a.out, "%s: removed %s\n", dir, removed.text())
	if running.Entries > 0 {
		fmt.Fprintf(a.out, "Left because they are running: %s\n", running.text())
	}
}
