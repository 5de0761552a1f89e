package cli

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/compare"
)

// shardingCommand compares ways to divide keys among servers.
func (a *app) shardingCommand() *cobra.Command {
	const setup = `Ten servers have 5,000 keys, and 50 clients read and write them. After two seconds, an eleventh server is added, and gets its keys
from the others. They copy up to 1 MB a second, which is 1,000 keys. A write takes 2 to 6 ms. Then the same without a new server, but with popular keys: one gets 11% of all
operations, the second half as many, the third a third, and so on.`
	return a.tableCommand("sharding", "how are keys divided among servers, and what moves when one is added?", setup, func(seed uint64) compared {
		results := each(compare.Shardings, func(s compare.Sharding) compare.ShardingResult { return compare.RunSharding(s, seed) })
		return compared{
			results: results, lesson: compare.ShardingLesson(results), rows: each(compare.Shardings, func(s compare.Sharding) row { return row{s.Name, s.Summary} }),
			table: func(table io.Writer) {
				fmt.Fprintf(table, "\tkeys moved\ttook\tbusiest server\tp99 before\tduring\tafter\tpopular keys: busiest server\tp99\n")
				for _, r := range results {
					fmt.Fprintf(table, "%s\t%d%%\t%.1fs\t%d%%\t%s ms\t%s ms\t%s ms\t%d%%\t%s ms\n", r.Sharding, r.Moved, r.Took.Seconds(), r.Load,
						milliseconds(r.Before), milliseconds(r.During), milliseconds(r.After), r.HotLoad, milliseconds(r.Hot))
				}
			},
			legend: "(busiest server: its load, if the mean of all ten is 100%; p99: 99% of the operations were faster)",
		}
	})
}
