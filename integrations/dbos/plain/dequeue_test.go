//go:build linux

// Package plain confirms the finding without a simulation, on an ordinary PostgreSQL server.
package plain

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"

	"seedbed.example/internal/dev/plainpostgres"
)

func TestLostCommitOfDequeue(t *testing.T) {
	got := statusOfFirstWorkflow(t, false)
	if got != dbos.WorkflowStatusSuccess {
		t.Errorf("without the fault: the workflow is %s, want SUCCESS", got)
	}
	got = statusOfFirstWorkflow(t, true)
	if got != dbos.WorkflowStatusPending {
		t.Errorf("with the fault: the workflow is %s, want it to stay PENDING while the bug is there", got)
	}
}

func task(dbos.Context, string) (string, error) { return "done", nil }

// statusOfFirstWorkflow queues a workflow, and returns its status when three later ones have been through the same queue.
func statusOfFirstWorkflow(t *testing.T, losesAnswer bool) dbos.WorkflowStatusType {
	address, err := url.Parse(plainpostgres.New(t, "fsync=off").URL)
	check(t, err)
	p := startProxy(t, address.Host, losesAnswer)
	address.Host = p.Addr().String()

	ctx, err := dbos.NewContext(context.Background(), dbos.Config{AppName: "plain", DatabaseURL: address.String()})
	check(t, err)
	dbos.RegisterWorkflow(ctx, task)
	queue, err := dbos.RegisterQueue(ctx, "tasks")
	check(t, err)
	check(t, dbos.Launch(ctx))
	defer dbos.Shutdown(ctx, time.Second)

	first, err := dbos.RunWorkflow(ctx, task, "", dbos.WithQueue(queue))
	check(t, err)
	<-p.dequeued
	for range 3 {
		later, err := dbos.RunWorkflow(ctx, task, "", dbos.WithQueue(queue))
		check(t, err)
		_, err = later.GetResult()
		check(t, err)
	}
	status, err := first.GetStatus()
	check(t, err)
	return status.Status
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A proxy stands between DBOS and its database.
type proxy struct {
	net.Listener
	losesAnswer bool // to the commit of the first dequeue

	dequeued chan struct{} // is closed when the server has answered that commit
	once     sync.Once
}

func startProxy(t *testing.T, server string, losesAnswer bool) *proxy {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { listener.Close() })
	p := &proxy{Listener: listener, losesAnswer: losesAnswer, dequeued: make(chan struct{})}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go p.relay(client.(*net.TCPConn), server)
		}
	}()
	return p
}

func (p *proxy) relay(client *net.TCPConn, address string) {
	defer client.Close()
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer server.Close()

	var claims atomic.Bool // the session has prepared the update with which a dequeue claims workflows
	go func() {
		defer server.Close()
		copyWhile(server, client, func(request []byte) bool {
			if bytes.Contains(request, []byte("owner_xid =")) && bytes.Contains(request, []byte("rate_limited")) {
				claims.Store(true)
			}
			return true
		})
	}()
	copyWhile(client, server, func(answer []byte) bool {
		first := false
		if claims.Load() && bytes.Contains(answer, []byte("COMMIT\x00")) {
			p.once.Do(func() { first = true })
		}
		if !first {
			return true
		}
		close(p.dequeued)
		client.SetLinger(0) // so that closing resets the connection
		return !p.losesAnswer
	})
}

// copyWhile copies until an error, or until passes returns false for what was read.
func copyWhile(to io.Writer, from io.Reader, passes func([]byte) bool) {
	buffer := make([]byte, 1<<16)
	for {
		n, err := from.Read(buffer)
		if err != nil || !passes(buffer[:n]) {
			return
		}
		if _, err := to.Write(buffer[:n]); err != nil {
			return
		}
	}
}
