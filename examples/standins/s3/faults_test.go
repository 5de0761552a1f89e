package s3

import (
	"context"
	"crypto/md5"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	awss3 "github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"

	"example.com/standins/recipetest"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestLinearizable(t *testing.T) { simtest.Run(t, 60, world(1)) }

func TestSameRun(t *testing.T) { simtest.SameRun(t, world(1), 1) }

func TestCrashesLoseObjects(t *testing.T) {
	recipetest.Violated(t, 100, func(w *sim.World) scenarios.Setup {
		setup := world(1)(w)
		setup.Reliable, setup.Faults = nil, "crash"
		return setup
	}, "^linearizability: ")
}

// By default the SDK makes three attempts. If the first took effect, the second can overwrite another client's
// object, or fail its own condition.
func TestRetriesRepeatWrites(t *testing.T) {
	recipetest.Violated(t, 200, world(3), "^linearizability: ")
}

// An error of the server does not say that a write has had no effect.
func TestWriteThatFailsMayBeDone(t *testing.T) {
	recipetest.Violated(t, 100, func(w *sim.World) scenarios.Setup {
		setup := world(1)(w)
		open := setup.Workload.Store
		setup.Workload.Store = func(p *sim.Process) scenarios.Store { return trusting{open(p)} }
		setup.Workload.Failed = errNoEffect
		return setup
	}, "^linearizability: ")
}

// A trusting store takes the status 500 for a refusal.
type trusting struct{ scenarios.Store }

var errNoEffect = errors.New("it has had no effect")

func (s trusting) Do(in history.Input) (history.Output, error) {
	out, err := s.Store.Do(in)
	if code(err) == "InternalError" {
		return out, errNoEffect
	}
	return out, err
}

func add(w *sim.World) sim.NodeID { return Add(w, "bucket") }

// connect does not load the SDK's default configuration, which searches for credentials.
func connect(attempts int) *awss3.Client {
	return awss3.New(awss3.Options{
		BaseEndpoint: new("http://s3:9000"), UsePathStyle: true, Region: "us-east-1", RetryMaxAttempts: attempts,
		Credentials: aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) {
			return aws.Credentials{AccessKeyID: "test", SecretAccessKey: "test"}, nil
		}),
	})
}

func world(attempts int) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		open := func(p *sim.Process) scenarios.Store {
			s := store{Process: p}
			p.Run(func() { s.client = connect(attempts) })
			return s
		}
		return scenarios.Setup{
			Reliable: []sim.NodeID{add(w)},
			Workload: scenarios.Workload{Store: open, Keys: 2, Functions: []history.Function{
				history.Read, history.Write, history.CAS, history.Delete,
			}},
			Check: scenarios.Linearizable(w, "kv"),
		}
	}
}

type store struct {
	*sim.Process
	client *awss3.Client
}

func (s store) Do(in history.Input) (out history.Output, err error) {
	s.Run(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		switch in.F {
		case history.Read:
			out.Value, err = get(ctx, s.client, &awss3.GetObjectInput{Bucket: new("bucket"), Key: &in.Key})
			if out.Found = err == nil; code(err) == "NoSuchKey" {
				err = nil
			}
		case history.Write:
			_, err = s.client.PutObject(ctx, object(in.Key, in.Value))
		case history.CAS:
			put := object(in.Key, in.Value)
			put.IfMatch = etag(in.Old)
			_, err = s.client.PutObject(ctx, put)
			if out.Applied = err == nil; code(err) == "PreconditionFailed" || code(err) == "NoSuchKey" {
				err = nil
			}
		case history.Delete:
			_, err = s.client.DeleteObject(ctx, &awss3.DeleteObjectInput{Bucket: new("bucket"), Key: &in.Key})
		}
	})
	s.Sometimes("a conditional write was applied", out.Applied)
	return out, err
}

func object(key, value string) *awss3.PutObjectInput {
	return &awss3.PutObjectInput{Bucket: new("bucket"), Key: &key, Body: strings.NewReader(value)}
}

func etag(value string) *string { return new(fmt.Sprintf(`"%x"`, md5.Sum([]byte(value)))) }

func get(ctx context.Context, client *awss3.Client, request *awss3.GetObjectInput) (string, error) {
	answer, err := client.GetObject(ctx, request)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	value, err := io.ReadAll(answer.Body)
	return string(value), err
}

// code returns the code of an error of the server, the text of another error, or "" for nil.
func code(err error) string {
	if refusal, ok := errors.AsType[smithy.APIError](err); ok {
		return refusal.ErrorCode()
	} else if err != nil {
		return err.Error()
	}
	return ""
}
