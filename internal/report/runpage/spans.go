package runpage

import (
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/run/runner"
)

func spansOf(r *runner.Result) []page.Span {
	spans := []page.Span{}
	for _, e := range explain.Episodes(r) {
		s := page.Span{Kind: string(e.Kind), Node: uint64(e.Node), Text: e.Text, Began: e.Began, Ended: e.Ended}
		if e.Kind == explain.RoleEpisode || e.Kind == explain.DownEpisode {
			s.First, s.Last = e.First, e.Last
		}
		spans = append(spans, s)
	}
	return spans
}
