package playground

import (
	"bytes"
	"embed"
	"io"
	"io/fs"

	"seedbed.example/internal/report/page"
)

//go:embed web/*.js web/*.css
var web embed.FS

//go:embed worker.js
var worker []byte

// WriteWhatIf writes the page on which one changes a saved run. Package whatif answers its requests.
func WriteWhatIf(out io.Writer, title string) error {
	sources, err := fs.Sub(web, "web")
	if err != nil {
		return err
	}
	return page.Document{Title: title, Main: "whatif.js", Sources: sources}.Write(out)
}

// Files returns the files of the playground by their names, without the simulator itself.
func Files() (map[string][]byte, error) {
	sources, err := fs.Sub(web, "web")
	if err != nil {
		return nil, err
	}
	var index bytes.Buffer
	err = page.Document{Title: "Seedbed playground", Main: "playground.js", Sources: sources}.Write(&index)
	if err != nil {
		return nil, err
	}
	return map[string][]byte{"index.html": index.Bytes(), "worker.js": worker}, nil
}
