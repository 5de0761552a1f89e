package grpc

import (
	"slices"
	"testing"
	"time"

	pb "google.golang.org/grpc/interop/grpc_testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// The trace has the calls of the real library, with the status from their trailers.
func TestTraceHasCalls(t *testing.T) {
	scenario := scenarios.New("calls", func(w *sim.World) scenarios.Setup {
		w.Machine("server", serve)
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second)
			c := connect(p, call).(*client)
			p.Run(func() {
				call(c, &pb.Payload{Body: []byte("{}")})
				call(c, &pb.Payload{Body: []byte("{")})
				send(c, &pb.Payload{Body: []byte("{}")})
				send(c, &pb.Payload{Body: []byte("{}")})
			})
		})
		return scenarios.Setup{}
	})
	result, err := scenario.Run(t.Context(), scenarios.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, e := range result.World.Trace().Events {
		if e.Name == "gRPC" {
			got = append(got, e.Detail)
		}
	}
	const unary, stream = "/grpc.testing.TestService/UnaryCall", "/grpc.testing.TestService/FullDuplexCall"
	want := []string{
		unary + ` {3:{2:"{}"}}`, `OK {1:""}, to ` + unary,
		unary + ` {3:{2:"{"}}`, "Unknown: unexpected end of JSON input, to " + unary,
		stream + ` {3:{2:"{}"}} [22 bytes]`, `no status yet {1:""} [14 bytes], to ` + stream,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q\nwant\n%q", got, want)
	}
}
