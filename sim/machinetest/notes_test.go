//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// notes is a service that keeps texts under IDs of its own. Saving says when it writes them to its disk:
//
//   - "synced": before it answers, with fsync
//   - "unsynced": the same without fsync
//   - "late": just after it has answered
//   - "periodic": each second
//   - "at exit": when it gets SIGTERM
//   - "no deletions": as "synced", but only when a note is created
//   - "loads late": as "synced", but it serves while it still loads
//   - "never"
type notes struct {
	saving string
	mutex  sync.Mutex
	next   int
	texts  map[string]string
}

func serveNotes(saving string) {
	n := &notes{saving: saving, texts: make(map[string]string)}
	if saving == "loads late" {
		go n.load()
	} else {
		n.load()
	}
	session := fmt.Sprint(time.Now().UnixNano()) // which a restart forgets
	handlers := http.NewServeMux()
	handlers.HandleFunc("POST /notes", n.create)
	handlers.HandleFunc("DELETE /notes/{id}", n.delete)
	handlers.HandleFunc("GET /notes", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, n.String()) })
	handlers.HandleFunc("GET /notes/{id}", func(w http.ResponseWriter, r *http.Request) {
		text, ok := n.texts[r.PathValue("id")]
		if !ok {
			http.NotFound(w, r)
		}
		io.WriteString(w, text)
	})
	server := &http.Server{Addr: ":80", Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.mutex.Lock()
		defer n.mutex.Unlock()
		cookie, err := r.Cookie("session")
		switch {
		case r.URL.Path == "/login":
			http.SetCookie(w, &http.Cookie{Name: "session", Value: session, Expires: time.Now().Add(time.Hour)})
		case err != nil || cookie.Value != session:
			w.WriteHeader(http.StatusUnauthorized)
		default:
			handlers.ServeHTTP(w, r)
		}
	})}
	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	go server.ListenAndServe()
	for stopped.Err() == nil {
		select {
		case <-stopped.Done():
		case <-time.After(time.Second):
		}
		n.mutex.Lock()
		if saving == "periodic" || saving == "at exit" && stopped.Err() != nil {
			n.save()
		}
		if stopped.Err() == nil { // otherwise no later request may be acknowledged
			n.mutex.Unlock()
		}
	}
}

func (n *notes) create(w http.ResponseWriter, r *http.Request) {
	text, _ := io.ReadAll(r.Body)
	n.next++
	n.texts[strconv.Itoa(n.next)] = string(text)
	n.answer(w, fmt.Sprintf(`{"id": %d}`, n.next), n.saving)
}

func (n *notes) delete(w http.ResponseWriter, r *http.Request) {
	delete(n.texts, r.PathValue("id"))
	n.answer(w, "deleted", strings.Replace(n.saving, "no deletions", "never", 1))
}

func (n *notes) answer(w http.ResponseWriter, answer, saving string) {
	w.Header().Set("Content-Length", strconv.Itoa(len(answer)))
	if !slices.Contains([]string{"late", "periodic", "at exit", "never"}, saving) {
		n.save()
	}
	io.WriteString(w, answer)
	if saving == "late" {
		w.(http.Flusher).Flush()
		n.save()
	}
}

func (n *notes) String() string {
	text := fmt.Sprintln(n.next)
	for _, id := range slices.Sorted(maps.Keys(n.texts)) {
		text += fmt.Sprintln(id, n.texts[id])
	}
	return text
}

func (n *notes) save() {
	must := func(err error) {
		if err != nil {
			os.Exit(1)
		}
	}
	sync := func(name string) {
		if n.saving != "unsynced" {
			file, err := os.Open(name)
			must(err)
			must(file.Sync())
			file.Close()
		}
	}
	must(os.WriteFile("/var/lib/new", []byte(n.String()), 0o644))
	sync("/var/lib/new")
	must(os.Rename("/var/lib/new", "/var/lib/notes"))
	sync("/var/lib")
}

func (n *notes) load() {
	text, err := os.ReadFile("/var/lib/notes")
	if err != nil && !os.IsNotExist(err) {
		os.Exit(1)
	}
	n.mutex.Lock()
	defer n.mutex.Unlock()
	for line := range strings.Lines(string(text)) {
		id, note, isNote := strings.Cut(strings.TrimSpace(line), " ")
		if isNote {
			n.texts[id] = note
		} else {
			n.next, _ = strconv.Atoi(id)
		}
	}
}
