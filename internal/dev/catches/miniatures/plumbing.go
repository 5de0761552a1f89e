package miniatures

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"seedbed.example/scenarios/web"
)

// The calls of a service on the machine "api".
var (
	createName = web.Request("PUT", "http://api/names/{name}", "")
	listNames  = web.Request("GET", "http://api/names", "")
)

// serveNames answers those calls until the program ends.
func serveNames(create func(name string) error, list func() string) {
	routes := http.NewServeMux()
	routes.HandleFunc("PUT /names/{name}", func(w http.ResponseWriter, r *http.Request) {
		if err := create(r.PathValue("name")); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	routes.HandleFunc("GET /names", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, list()) })
	log.Fatal(http.ListenAndServe(":80", routes))
}

// exitOn ends the program after an error, as servers do that can no longer trust their files.
func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// post sends a request, and returns the body of a successful answer. The timeout 0 means none.
func post(url string, body []byte, timeout time.Duration) ([]byte, error) {
	client := http.Client{Timeout: timeout}
	response, err := client.Post(url, "text/plain", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", url, response.Status)
	}
	return io.ReadAll(response.Body)
}

// syncPath makes a file or a directory durable.
func syncPath(path string) {
	file, err := os.Open(path)
	exitOn(err)
	defer file.Close()
	exitOn(file.Sync())
}

// replaceFile gives a file new contents, atomically and durably.
func replaceFile(path string, data []byte) {
	exitOn(os.WriteFile(path+".new", data, 0o600))
	syncPath(path + ".new")
	exitOn(os.Rename(path+".new", path))
	syncPath(filepath.Dir(path))
}

// call posts a request as JSON, and decodes the answer.
func call(url string, request, answer any, timeout time.Duration) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	body, err = post(url, body, timeout)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, answer)
}

// respond sends the answer to a [call]. If that fails, the caller notices it.
func respond(w http.ResponseWriter, answer any) { _ = json.NewEncoder(w).Encode(answer) }
