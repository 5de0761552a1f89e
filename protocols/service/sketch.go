package service

import "seedbed.example/internal/base/sketch"

// sketch describes the server for the picture of the cluster.
func (s *Server) sketch(k *sketch.Sketch) {
	k.Gauge("queue", len(s.queue), 0)
	k.Gauge("busy", s.busy, s.options.Workers)
	k.Text("%d refused", s.counts.Refused)
}
