// The server keeps each note in a file of its own.
package main

import (
	"io"
	"log"
	"net/http"
	"os"
)

func main() {
	http.HandleFunc("PUT /notes/{name}", func(w http.ResponseWriter, r *http.Request) {
		if err := save("/var/lib/"+r.PathValue("name"), r.Body); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	http.HandleFunc("GET /notes/{name}", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, "/var/lib/"+r.PathValue("name"))
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}

func save(path string, text io.Reader) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := io.Copy(file, text); err != nil {
		return err
	}
	return file.Sync()
}
