package export

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// TraceFormats says which formats [WriteTrace] writes, by the end of the file's name.
const TraceFormats = "JSON lines if its name ends in .jsonl, CSV for .csv, OpenTelemetry spans for .otlp.json, a trace for Perfetto or Chrome for .perfetto.json, " +
	"a log for ShiViz for .shiviz, a Jepsen history for .edn, metrics for Prometheus for .prom, otherwise text"

// WriteTrace writes the trace of a recorded run, with the events of its violation marked, in the format that the name of the file
// asks for: see [TraceFormats].
func WriteTrace(out io.Writer, name string, r *runner.Result) error {
	for end, write := range map[string]func(io.Writer, *runner.Result) error{
		".otlp.json": writeSpans, ".prom": writeMetrics, ".csv": writeCSV, ".perfetto.json": writeChromeTrace, ".shiviz": writeShiViz, ".edn": writeEDN,
	} {
		if strings.HasSuffix(name, end) {
			return write(out, r)
		}
	}
	trace := r.World.Trace()
	r.World.Mark(explain.Evidence(r)...)
	trace = withoutSecrets(trace)
	if slices.Contains([]string{".jsonl", ".json"}, filepath.Ext(name)) {
		return trace.WriteJSON(out)
	}
	return trace.WriteText(out)
}

// withoutSecrets returns a copy of the events of a trace.
func withoutSecrets(trace *sim.Trace) *sim.Trace {
	events := slices.Clone(trace.Events)
	for i := range events {
		e := &events[i]
		e.Name, e.Detail = redact.Text(e.Name), redact.Text(e.Detail)
	}
	return &sim.Trace{Events: events}
}
