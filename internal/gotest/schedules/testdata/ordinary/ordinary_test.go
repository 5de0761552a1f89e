// Package ordinary has correct tests of common sorts, whose cost is measured.
package ordinary

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"testing"
)

func TestPool(t *testing.T) {
	jobs, results := make(chan int), make(chan int)
	for range 8 {
		go func() {
			for job := range jobs {
				results <- len(strconv.Itoa(job))
			}
		}()
	}
	go func() {
		defer close(jobs)
		for job := range 1000 {
			jobs <- job
		}
	}()
	digits := 0
	for range 1000 {
		digits += <-results
	}
	if digits != 2890 {
		t.Errorf("got %d digits, want 2890", digits)
	}
}

func TestCache(t *testing.T) {
	var mu sync.Mutex
	var users sync.WaitGroup
	cache := make(map[string]int)
	for range 4 {
		users.Go(func() {
			for i := range 1000 {
				key := "key " + strconv.Itoa(i)
				mu.Lock()
				cache[key]++
				mu.Unlock()
			}
		})
	}
	if users.Wait(); cache["key 7"] != 4 {
		t.Errorf("got %d uses, want 4", cache["key 7"])
	}
}

func TestHTTP(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.WriteString(w, r.URL.Path)
	}))
	defer server.Close()
	var clients sync.WaitGroup
	for range 4 {
		clients.Go(func() {
			response, err := server.Client().Get(server.URL + "/a")
			if err != nil {
				t.Error(err)
				return
			}
			defer response.Body.Close()
			if body, _ := io.ReadAll(response.Body); string(body) != "/a" {
				t.Errorf("got %q, want /a", body)
			}
		})
	}
	clients.Wait()
}
