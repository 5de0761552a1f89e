// Package web is an HTTP server whose handlers panic in various ways. It knows nothing of Seedbed.
package web

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"net/url"
	"os"
	"syscall"
	"time"
)

// Main serves HTTP/1.1 and HTTP/2 on port 80.
func Main() {
	mux := http.NewServeMux()
	mux.HandleFunc("/nil", writeToNilMap)
	mux.Handle("/middleware", recoverer(http.HandlerFunc(writeToNilMap)))
	mux.Handle("/error", recoverer(http.HandlerFunc(panicWithError)))
	mux.Handle("/timeout", http.TimeoutHandler(http.HandlerFunc(writeToNilMap), time.Second, ""))
	mux.HandleFunc("/itself", func(w http.ResponseWriter, r *http.Request) {
		defer func() { log.Print(recover()) }()
		writeToNilMap(w, r)
	})
	mux.HandleFunc("/framework", func(w http.ResponseWriter, r *http.Request) { dispatch(func() { writeToNilMap(w, r) }) })
	mux.HandleFunc("/deep", func(w http.ResponseWriter, r *http.Request) { descend(1000, func() { writeToNilMap(w, r) }) })
	mux.HandleFunc("/limit", func(http.ResponseWriter, *http.Request) { panic(&http.MaxBytesError{}) })
	mux.HandleFunc("/nilerror", func(http.ResponseWriter, *http.Request) { panic((*url.Error)(nil)) })

	mux.HandleFunc("/abort", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	mux.Handle("/status", recoverer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(&status{404}) })))
	mux.Handle("/libraries", libraries{})

	mux.HandleFunc("/sync/panic", afterFailedSync(panicWithDiskError))
	mux.HandleFunc("/sync/other", afterFailedSync(func(w http.ResponseWriter, r *http.Request) {
		fmt.Println("cannot save:", syscall.EIO)
		panicWithError(w, r)
	}))
	mux.HandleFunc("/sync/logged", afterFailedSync(func(w http.ResponseWriter, r *http.Request) {
		fmt.Printf("msg=%q error=%q\n", "out of order", syscall.EIO)
		panicWithError(w, r)
	}))
	mux.HandleFunc("/sync/nil", afterFailedSync(writeToNilMap))
	mux.HandleFunc("/sync/exit", afterFailedSync(func(w http.ResponseWriter, r *http.Request) { go panicWithDiskError(w, r) }))
	mux.HandleFunc("/sync/die", afterFailedSync(func(w http.ResponseWriter, r *http.Request) { go writeToNilMap(w, r) }))
	mux.HandleFunc("/sync/again", afterFailedSync(func(w http.ResponseWriter, r *http.Request) {
		go func() {
			defer func() { panic(fmt.Sprint("fatal: ", recover())) }()
			writeToNilMap(w, r)
		}()
	}))

	server := &http.Server{Addr: ":80", Handler: mux, Protocols: new(http.Protocols)}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	log.Fatal(server.ListenAndServe())
}

func writeToNilMap(http.ResponseWriter, *http.Request) {
	var seen map[string]bool
	seen["x"] = true
}

func panicWithError(http.ResponseWriter, *http.Request) { panic(errors.New("out of order")) }

func panicWithDiskError(http.ResponseWriter, *http.Request) {
	panic(fmt.Errorf("out of order: %w", syscall.EIO))
}

func descend(depth int, f func()) {
	if depth == 0 {
		f()
		return
	}
	descend(depth-1, f)
}

type status struct{ code int }

func recoverer(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			if s, ok := recover().(*status); ok {
				w.WriteHeader(s.code)
			}
		}()
		next.ServeHTTP(w, r)
	})
}

// dispatch is a framework whose handlers are no http.Handlers.
func dispatch(handler func()) { withRecovery(handler) }

func withRecovery(handler func()) {
	defer func() { log.Print(recover()) }()
	handler()
}

// libraries is a handler that calls functions which panic and recover on purpose.
type libraries struct{}

func (libraries) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	_, err := json.Marshal(func() {})
	closed := make(chan bool)
	close(closed)
	fmt.Fprint(w, err, (*url.URL)(nil), trySend(closed))
}

func trySend(c chan bool) (sent bool) {
	defer func() { sent = recover() == nil }()
	c <- true
	return true
}

func afterFailedSync(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		file, _ := os.Create("/data")
		file.WriteString("x")
		if file.Sync() != nil {
			next(w, r)
		}
	}
}
