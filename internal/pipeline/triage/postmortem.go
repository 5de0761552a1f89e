package triage

import (
	"context"
	"io"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/export"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// WritePostMortem writes the post-mortem of a recorded failure, for which it repeats the run without each fault.
func WritePostMortem(ctx context.Context, w io.Writer, s *scenarios.Scenario, r *scenarios.Result) error {
	return export.WritePostMortem(w, s, r, func(plan faults.Plan) (checkers.Verdict, error) {
		config := r.Config
		config.Plan, config.Record, config.Guard = plan, false, false
		other, err := s.Run(ctx, config)
		if err != nil {
			return "", err
		}
		return other.Verdict, nil
	})
}
