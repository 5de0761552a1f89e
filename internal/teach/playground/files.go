package playground

import (
	"bytes"
	_ "embed"

	"seedbed.example/internal/report/page"
)

//go:embed playground.js
var script string

//go:embed worker.js
var worker []byte

// Files returns the files of the playground by their names, without the simulator itself.
func Files() (map[string][]byte, error) {
	var index bytes.Buffer
	if err := page.WritePlayground(&index, script); err != nil {
		return nil, err
	}
	return map[string][]byte{"index.html": index.Bytes(), "worker.js": worker}, nil
}
