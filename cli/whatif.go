package cli

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/testrun"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/search/whatif"
	"seedbed.example/internal/teach/playground"
	"seedbed.example/internal/teach/source"
)

// namesRepro reports whether the argument of serve is meant to be a repro file, and not a directory.
func namesRepro(path string) bool {
	info, err := os.Stat(path)
	if err == nil {
		return !info.IsDir()
	}
	return namesClaim(path) || strings.Contains(filepath.Base(path), ".json")
}

// An answerer answers the requests of the page. After an error it answers no more.
type answerer func(request []byte) ([]byte, error)

// serveWhatIf serves the page on which one changes the run of a repro file, until ctx ends.
func (a *app) serveWhatIf(ctx context.Context, address, path string) error {
	local, err := net.ResolveTCPAddr("tcp", address)
	if err != nil || !local.IP.IsLoopback() {
		return fmt.Errorf("--address %s: this page runs code and writes files on this computer: "+
			"want a loopback address, such as 127.0.0.1:8080", address)
	}
	saved, err := a.openSaved(path)
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "seedbed-serve-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	var answer answerer
	if saved.scenario != nil {
		answer, err = a.startSession(ctx, saved)
	} else {
		answer, err = a.startSessionInTest(ctx, saved, scratch)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	listener, err := net.ListenTCP("tcp", local)
	if err != nil {
		return err
	}

	// Other users and other web pages can reach the port too, but they don't know this path.
	secret := "/" + strings.ToLower(rand.Text()) + "/"
	handler, err := whatIfHandler(secret, filepath.Base(path), answer, stop)
	if err == nil {
		err = a.servePage(ctx, listener, secret, handler)
	}
	if err == nil && !errors.Is(context.Cause(ctx), context.Canceled) && a.ctx.Err() == nil {
		err = context.Cause(ctx)
	}
	return err
}

// whatIfHandler serves the page below a path. If there can be no further answers, it calls fail.
func whatIfHandler(path, title string, answer answerer, fail func(error)) (http.Handler, error) {
	var index bytes.Buffer
	if err := playground.WriteWhatIf(&index, title); err != nil {
		return nil, err
	}
	var oneAtATime sync.Mutex
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+path+"{$}", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write(index.Bytes()) // the browser may have gone
	})
	mux.HandleFunc("POST "+path+"answer", func(w http.ResponseWriter, r *http.Request) {
		const largest = 1 << 20
		request, err := io.ReadAll(http.MaxBytesReader(w, r.Body, largest))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		oneAtATime.Lock()
		defer oneAtATime.Unlock()
		text, err := answer(request)
		if err != nil {
			fail(err)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(text)
	})
	return mux, nil
}

// startSession is for the file of a scenario of this program.
func (a *app) startSession(ctx context.Context, saved savedFailure) (answerer, error) {
	replay, err := replayer.Exact(ctx, saved.repro, saved.scenario, false)
	if err != nil {
		return nil, err
	}
	session, err := whatif.Open(ctx, saved.scenario, saved.repro, replay.Result, triage.In("repros"))
	if err != nil {
		return nil, err
	}
	return func(request []byte) ([]byte, error) { return session.Answer(ctx, request), nil }, nil
}

// startSessionInTest builds the test of a file in a directory, and starts it. Go test would not pass its standard input on.
func (a *app) startSessionInTest(ctx context.Context, saved savedFailure, scratch string) (answerer, error) {
	if saved.repro == nil {
		_, err := a.openRepro(saved.test.Path)
		return nil, err
	}
	file := *saved.test
	if saved.lesson != nil {
		if err := a.addWorlds(saved.lesson, &file, scratch); err != nil {
			return nil, err
		}
	}
	binary := filepath.Join(scratch, "test.exe")
	if err := a.buildTest(ctx, file, binary); err != nil {
		return nil, err
	}
	file.Request.WhatIf = true
	answer, err := startTest(ctx, binary, file)
	if err != nil && ctx.Err() == nil { // the bug may be fixed
		file.Request.AnyWorld = true
		answer, err = startTest(ctx, binary, file)
	}
	return answer, err
}

func (a *app) buildTest(ctx context.Context, file testrun.File, binary string) error {
	ctx, stop := a.beginStep(ctx, "building the test")
	defer stop()
	args := slices.Concat([]string{"test"}, file.BuildFlags, []string{"-vet=off", "-c", "-o", binary, "."})
	build := source.Place{Dir: file.Dir}.Command(ctx, args...)
	build.Env = append(build.Env, file.Env...)
	output, err := build.CombinedOutput()
	if err != nil {
		return fmt.Errorf("go test -c in %s: %w\n%s", build.Dir, err, bytes.TrimSpace(output))
	}
	return nil
}

// startTest starts a test binary, and returns when it has given its first answer.
func startTest(ctx context.Context, binary string, file testrun.File) (answerer, error) {
	test := exec.CommandContext(ctx, binary, "-test.run="+file.Pattern(), "-test.timeout=0")
	test.Dir = file.Dir
	test.Env = append(test.Environ(), file.Env...)
	file.Request.AddTo(test)
	requests, err := test.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := test.StdoutPipe()
	if err != nil {
		return nil, err
	}
	test.Stderr = test.Stdout
	if err := test.Start(); err != nil {
		return nil, err
	}
	answers := bufio.NewReader(output)
	answer := func(request []byte) ([]byte, error) {
		var rest strings.Builder
		text, err := whatif.Ask(request, requests, answers, &rest)
		if err != nil {
			_ = test.Wait() // its output says more than its exit code
			const mostLines = 30
			return nil, fmt.Errorf("the test %s has ended without an answer. It may have been renamed, or its module may require "+
				"an older Seedbed than this command is. Its output:\n%s", file.Test, prose.Abridge(strings.TrimSpace(rest.String()), mostLines))
		}
		return text, nil
	}
	_, err = answer([]byte("{}"))
	return answer, err
}
