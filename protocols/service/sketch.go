package service

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch describes the server for the picture of the cluster: its load, and what comes of its work.
func (s *Server) sketch(k *sketch.Sketch) {
	if len(s.calls) > 0 {
		s.sketchCaller(k)
		return
	}
	k.Gauge("queue", len(s.queue), 0)
	k.Gauge("busy workers", s.busy, s.options.Workers)
	k.Field("requests", "%d", s.counts.Received)
	k.Field("too late", "%d", s.late)
	k.Field("refused", "%d", s.counts.Refused)
}

// sketchCaller describes a server that calls others. Its retries show as more calls than requests.
func (s *Server) sketchCaller(k *sketch.Sketch) {
	k.Gauge("in progress", s.busy+len(s.queue), 0)
	k.Field("requests", "%d", s.counts.Received)
	k.Field("calls, with retries", "%d", s.client.last)
	k.Field("failed", "%d", s.failed+s.counts.Refused)
	if s.counts.Done == 0 {
		k.Field("last request", sketch.None)
	} else {
		k.Field("last request", "%v", s.last)
	}
}

// record counts how a request has ended, for the picture.
func (s *Server) record(t task, status Status) {
	if narrate.DiscardsLog(s.env) {
		return
	}
	s.last = status
	if status != OK {
		s.failed++
	}
	if s.env.Elapsed() >= t.deadline {
		s.late++
	}
}
