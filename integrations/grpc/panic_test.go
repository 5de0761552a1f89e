package grpc

import (
	"context"
	"errors"
	"log"
	"net"
	"strings"
	"testing"

	"google.golang.org/grpc"
	pb "google.golang.org/grpc/interop/grpc_testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A brokenService panics in both kinds of handler.
type brokenService struct {
	pb.UnimplementedTestServiceServer
}

func (brokenService) UnaryCall(context.Context, *pb.SimpleRequest) (*pb.SimpleResponse, error) {
	panic("out of order")
}

func (brokenService) FullDuplexCall(pb.TestService_FullDuplexCallServer) error { panic("out of order") }

func turnIntoError(err *error) {
	if recover() != nil {
		*err = errors.New("internal error")
	}
}

func serveBroken() {
	unary := func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (_ any, err error) {
		defer turnIntoError(&err)
		return next(ctx, request)
	}
	stream := func(service any, s grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) (err error) {
		defer turnIntoError(&err)
		return next(service, s)
	}
	listener, err := net.Listen("tcp", ":50051")
	if err != nil {
		log.Fatal(err)
	}
	server := grpc.NewServer(grpc.ChainUnaryInterceptor(unary, unary), grpc.ChainStreamInterceptor(stream, stream))
	pb.RegisterTestServiceServer(server, brokenService{})
	log.Fatal(server.Serve(listener))
}

func TestPanicsThatInterceptorsRecover(t *testing.T) {
	for handler, do := range map[string]func(*client, *pb.Payload) (*pb.Payload, error){"UnaryCall": call, "FullDuplexCall": send} {
		result, err := scenarios.New(handler, func(w *sim.World) scenarios.Setup {
			w.Machine("server", serveBroken)
			store := func(p *sim.Process) scenarios.Store { return connect(p, do) }
			return scenarios.Setup{Workload: scenarios.Workload{Store: store}, Faults: "calm"}
		}).Run(t.Context(), scenarios.Config{})
		if err != nil {
			t.Fatal(err)
		}
		found := result.Violations
		if len(found) != 1 || found[0].Checker != "recovered panic" || !strings.HasSuffix(found[0].Kind, handler) {
			t.Errorf("got %v, want a recovered panic in %s", found, handler)
		}
	}
}
