package executor

import (
	"testing"
	"testing/fstest"
)

func TestOnlyADebuggerAmongTracersCounts(t *testing.T) {
	for tracer, want := range map[string]bool{"0": false, "7": true, "8": false} {
		proc := fstest.MapFS{
			"self/status": {Data: []byte("PPid:\t7\nTracerPid:\t" + tracer + "\nUid:\t0\n")},
			"7/comm":      {Data: []byte("dlv\n")},
			"8/comm":      {Data: []byte("strace\n")},
		}
		if underDebugger(proc) != want {
			t.Errorf("tracer %s: want %v", tracer, want)
		}
	}
}
