package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/compare"
	"seedbed.example/protocols/transaction"
)

// isolationCommand compares isolation levels.
func (a *app) isolationCommand() *cobra.Command {
	const setup = `Three clients send two transactions each to a store with two shards, at nearly the same time. A transaction reads and appends to two lists,
in up to four steps. There are no faults, but some transactions are aborted. Each level has 1,000 runs.`
	return a.tableCommand("isolation", "which anomalies does each isolation level let through?", setup, func(seed uint64) compared {
		rows := each(transaction.Levels(), func(level string) compare.IsolationRow { return compare.Isolation(level, seed) })
		return compared{
			results: rows, lesson: compare.IsolationLesson, rows: each(compare.Anomalies, func(anomaly compare.Anomaly) row { return row{anomaly.Name, anomaly.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "runs with this anomaly\t%s\n", strings.Join(each(compare.Anomalies, func(anomaly compare.Anomaly) string { return anomaly.Name }), "\t"))
				for _, r := range rows {
					fmt.Fprintf(table, "%s\t%s\n", strings.ReplaceAll(r.Level, "-", " "), strings.Join(each(compare.Anomalies, func(anomaly compare.Anomaly) string {
						if found, possible := r.Found[anomaly.Name]; possible {
							return fmt.Sprint(found)
						}
						return "excluded"
					}), "\t"))
				}
			},
		}
	})
}

// commitCommand compares commit protocols.
func (a *app) commitCommand() *cobra.Command {
	const setup = `Each of three coordinators has two clients, whose transactions append to two of twelve lists in three shards. After a second the first
coordinator crashes when it has just asked the shards for their votes, and it is down for ten seconds.`
	return a.tableCommand("commit", "how long are locks held when a coordinator fails?", setup, func(seed uint64) compared {
		results := each(compare.CommitProtocols, func(p compare.CommitProtocol) compare.CommitResult { return compare.RunCommit(p, seed) })
		return compared{
			results: results, lesson: compare.CommitLesson(results), rows: each(compare.CommitProtocols, func(p compare.CommitProtocol) row { return row{p.Name, p.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "\tmedian latency before the crash\tlocks held after it\tcommits of the others in 10 s\n")
				for _, r := range results {
					fmt.Fprintf(table, "%s\t%s ms\t%v\t%d\n", r.Protocol, milliseconds(r.Median), r.Locked.Round(time.Millisecond), r.Others)
				}
			},
		}
	})
}
