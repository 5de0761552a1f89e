package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/maelstrom"
)

// maelstromFlags are the flags that describe a test. All but overlap are those of Maelstrom.
type maelstromFlags struct {
	workload, concurrency, distribution, nemesis, topology, availability, models string
	nodes, timeLimit, latency, keys, txnLength, writesPerKey                     int
	rate, interval                                                               float64
	overlap                                                                      bool
}

func (f *maelstromFlags) define(flags *pflag.FlagSet) {
	workloads := maelstrom.Workloads()
	flags.StringVarP(&f.workload, "workload", "w", workloads[0], "run workload `NAME`: "+strings.Join(workloads, ", "))
	flags.IntVar(&f.nodes, "node-count", 5, "run `N` nodes")
	flags.IntVar(&f.timeLimit, "time-limit", 60, "send operations for `SECONDS` of simulated time in each run")
	flags.Float64Var(&f.rate, "rate", 5, "send about `N` operations per second")
	flags.StringVar(&f.concurrency, "concurrency", "1n", "run `N` clients; 2n is two for each node")
	flags.IntVar(&f.latency, "latency", 0, "delay messages between servers by `MILLIS` on average")
	flags.StringVar(&f.distribution, "latency-dist", maelstrom.Distributions[0],
		"draw that latency from `DISTRIBUTION`: "+strings.Join(maelstrom.Distributions, ", "))
	flags.StringVar(&f.nemesis, "nemesis", "",
		"inject `FAULTS`, separated by commas: partition, kill, pause, or outage for a partition that lasts until the time limit")
	flags.Float64Var(&f.interval, "nemesis-interval", 10, "begin or end a fault every `SECONDS` on average")
	flags.StringVar(&f.topology, "topology", maelstrom.Topologies[0],
		"offer the nodes of broadcast topology `NAME`: "+strings.Join(maelstrom.Topologies, ", "))
	flags.StringVar(&f.availability, "availability", "",
		"require that `SHARE` of the operations succeeds: total, or a number from 0 to 1")
	flags.StringVar(&f.models, "consistency-models", "strict-serializable",
		"check transactions for `MODELS`, separated by commas")
	flags.IntVar(&f.keys, "key-count", 10, "use `N` keys of transactions or logs at a time")
	flags.IntVar(&f.txnLength, "max-txn-length", 4, "put up to `N` micro-operations in a transaction")
	flags.IntVar(&f.writesPerKey, "max-writes-per-key", 16, "replace such a key after `N` writes")
	flags.BoolVar(&f.overlap, "overlap", false,
		"let all clients send at once, and nodes read several messages at once, so that handlers overlap")
}

// parameters returns those of the scenario, except for the program.
func (f *maelstromFlags) parameters() (runner.Values, error) {
	clients, err := f.clients()
	err = errors.Join(
		oneOf("workload", f.workload, maelstrom.Workloads()),
		within("node-count", f.nodes, 1, maelstrom.MaxNodes),
		within("time-limit", f.timeLimit, 1, int(maelstrom.MaxTimeLimit.Seconds())),
		within("rate", f.rate, 0, maelstrom.MaxOperations/float64(max(f.timeLimit, 1))),
		within("latency", f.latency, 0, int(maelstrom.MaxLatency.Milliseconds())),
		oneOf("latency distribution", f.distribution, maelstrom.Distributions),
		within("nemesis-interval", f.interval, 0.01, maelstrom.MaxTimeLimit.Seconds()),
		oneOf("topology", f.topology, maelstrom.Topologies),
		within("key-count", f.keys, 1, maelstrom.MaxKeys),
		within("max-txn-length", f.txnLength, 1, maelstrom.MaxTxnLength),
		within("max-writes-per-key", f.writesPerKey, 1, maelstrom.MaxOperations),
		err)
	nemesis, unknown := f.nemeses()
	err = errors.Join(err, unknown)
	seconds := func(n float64) string { return time.Duration(n * float64(time.Second)).String() }
	parameters := runner.Values{
		"workload": f.workload, "nodes": strconv.Itoa(f.nodes), "clients": strconv.Itoa(clients),
		"span": seconds(float64(f.timeLimit)), "operations": fmt.Sprint(int(math.Ceil(f.rate * float64(f.timeLimit)))),
		"latency": (time.Duration(f.latency) * time.Millisecond).String(), "latency-dist": f.distribution,
		"nemesis": nemesis, "nemesis-interval": seconds(f.interval), "topology": f.topology,
		"availability": f.availability, "consistency-models": f.models, "key-count": strconv.Itoa(f.keys),
		"max-txn-length": strconv.Itoa(f.txnLength), "max-writes-per-key": strconv.Itoa(f.writesPerKey),
	}
	if f.overlap {
		parameters["overlap"] = "yes"
	}
	return parameters, err
}

// nemeses returns the value of the parameter "nemesis".
func (f *maelstromFlags) nemeses() (list string, err error) {
	given := strings.FieldsFunc(f.nemesis, func(r rune) bool { return r == ',' || r == ' ' })
	for _, kind := range given {
		err = errors.Join(err, oneOf("nemesis", kind, maelstrom.Nemeses))
	}
	inOrder := slices.DeleteFunc(slices.Clone(maelstrom.Nemeses), func(kind string) bool { return !slices.Contains(given, kind) })
	return cmp.Or(strings.Join(inOrder, ","), "none"), err
}

func (f *maelstromFlags) clients() (int, error) {
	number, perNode := strings.CutSuffix(f.concurrency, "n")
	n, err := strconv.Atoi(number)
	if perNode && n <= maelstrom.MaxClients {
		n *= min(max(f.nodes, 1), maelstrom.MaxNodes)
	}
	if err != nil || n < 1 || n > maelstrom.MaxClients {
		return 0, fmt.Errorf("--concurrency %s: want 1 to %d clients, as a number such as 10, or as 2n for two per node",
			f.concurrency, maelstrom.MaxClients)
	}
	return n, nil
}

func within[N int | float64](flag string, value, least, most N) error {
	if least <= value && value <= most {
		return nil
	}
	return fmt.Errorf("--%s %v: want %v to %d", flag, value, least, int(most))
}

func oneOf(what, name string, known []string) error {
	if slices.Contains(known, name) {
		return nil
	}
	return &unknownName{What: what, Name: name, Known: known}
}

// parametersOf returns the parameters for the flags of a challenge.
func parametersOf(args []string) runner.Values {
	var f maelstromFlags
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.define(flags)
	err := flags.Parse(args)
	parameters, invalid := f.parameters()
	if err := errors.Join(err, invalid); err != nil {
		panic(fmt.Sprintf("the flags %q: %v", args, err))
	}
	return parameters
}

// withProgram adds the program of the nodes to parameters.
func withProgram(parameters runner.Values, source maelstrom.Source, args []string, race bool) runner.Values {
	all := runner.Values{"directory": source.Directory, "package": source.Package, "arguments": "", "race": "no"}
	if source.Executable != "" {
		all["executable"] = source.Executable
	}
	if len(args) > 0 {
		text, _ := json.Marshal(args) // strings always have JSON
		all["arguments"] = string(text)
	}
	if race {
		all["race"] = "yes"
	}
	maps.Copy(all, parameters)
	return all
}
