// Command screenshots takes pictures of pages of runs, on a laptop and a phone, in light and dark. In the directory of
// its module:
//
//	go run ./screenshots DIR [FILE...]
//
// A FILE is a repro file of a bundled scenario, or a page, whose runs are drawn again by the current viewer. Without
// files it takes the stale read of the README, a saga, a retry storm and examples/service. The last one takes minutes,
// unless DIR has its page from an earlier call.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/chromedp/chromedp"

	"seedbed.example/internal/dev/browser"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/bundled"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 {
		log.Fatal("usage: go run ./screenshots DIR [FILE...]")
	}
	if err := run(context.Background(), os.Args[1], os.Args[2:]); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, dir string, files []string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	if len(files) == 0 {
		service, err := servicePage(dir)
		if err != nil {
			return err
		}
		const repros = "../../search/explore/testdata/repros/"
		files = []string{
			"testdata/stale-read.repro.json", repros + "saga.compOvertakes.repro.json",
			repros + "service.retryStorm.repro.json", service,
		}
	}
	ctx, stop, err := browser.Start(ctx)
	if err != nil {
		return err
	}
	defer stop()
	for _, file := range files {
		text, err := pageOf(ctx, file)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		name := filepath.Join(dir, strings.TrimSuffix(strings.TrimSuffix(filepath.Base(file), ".repro.json"), ".html"))
		if err := errors.Join(os.WriteFile(name+".html", text, 0o644), shoot(ctx, name)); err != nil {
			return err
		}
	}
	return nil
}

// servicePage returns the path of a page of the failure of examples/service.
func servicePage(dir string) (string, error) {
	path := filepath.Join(dir, "service.html")
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}
	log.Print("running the test of examples/service, which saves its failure in its testdata")
	out, _ := exec.Command("go", "test", "-C", "../../../examples/service", "-artifacts", "-outputdir", dir).Output()
	found := regexp.MustCompile(`Page: +(.*\.html)`).FindSubmatch(out)
	if found == nil {
		return "", fmt.Errorf("the test of examples/service has written no page:\n%s", out)
	}
	return path, os.Rename(string(found[1]), path)
}

func pageOf(ctx context.Context, file string) ([]byte, error) {
	var out bytes.Buffer
	if strings.HasSuffix(file, ".html") {
		old, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		data := regexp.MustCompile(`(?s)id="data">(.*?)</script>`).FindSubmatch(old)
		if data == nil {
			return nil, errors.New("it is not the page of a run")
		}
		err = page.Viewer(filepath.Base(file), json.RawMessage(data[1])).Write(&out)
		return out.Bytes(), err
	}
	repro, err := store.OpenRepro(file)
	if err != nil {
		return nil, err
	}
	scenario, err := bundled.Find(repro.Scenario)
	if err != nil {
		return nil, err
	}
	replay, err := replayer.Exact(ctx, repro, scenario, true)
	if err != nil {
		return nil, err
	}
	err = triage.Page(scenario, replay.Result.Listed()).Write(ctx, &out)
	return out.Bytes(), err
}

func shoot(ctx context.Context, name string) error {
	for _, screen := range browser.Screens {
		err := chromedp.Do(ctx, screen.Emulate(), chromedp.Navigate("file://"+name+".html"), browser.Settle())
		if err != nil {
			return err
		}
		picture, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
		if err != nil {
			return err
		}
		path := name + "-" + screen.Name + ".png"
		if err := os.WriteFile(path, picture, 0o644); err != nil {
			return err
		}
		fmt.Println(path)
	}
	return nil
}
