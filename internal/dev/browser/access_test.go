package browser

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"seedbed.example/internal/dev/slow"
)

// axe returns the source of axe-core, which npm installs outside of the repository.
var axe = sync.OnceValues(func() ([]byte, error) {
	dir, err := os.MkdirTemp("", "axe")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	if err := os.CopyFS(dir, os.DirFS("testdata/axe")); err != nil {
		return nil, err
	}
	install := exec.Command("npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund")
	install.Dir = dir
	if output, err := install.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("npm ci: %w\n%s", err, output)
	}
	return os.ReadFile(filepath.Join(dir, "node_modules", "axe-core", "axe.min.js"))
})

// inaccessible returns what axe-core finds in the page of a tab, by the rules of WCAG 2.2 AA and its best practices.
func inaccessible(t *testing.T, ctx context.Context) string {
	t.Helper()
	tab := runTab{t, ctx}
	if tab.value("!!self.axe") == "false" {
		source, err := axe()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool](string(source)+";true")); err != nil {
			t.Fatal(err)
		}
	}
	return tab.value(`axe.run({resultTypes: ['violations'], rules: {'target-size': {enabled: true}}}).then(results =>
		results.violations.flatMap(v => v.nodes.slice(0, 3).map(n => v.id + ': ' + n.html + '\n' + n.failureSummary))
			.join('\n'))`)
}

// accessible checks the page of a tab with axe-core.
func accessible(t *testing.T, ctx context.Context) {
	t.Helper()
	if found := inaccessible(t, ctx); found != "" {
		t.Errorf("axe-core finds:\n%s", found)
	}
}

// fits checks that the page of a tab is no wider than a screen, and on a laptop no higher.
func fits(t *testing.T, ctx context.Context, s Screen) {
	t.Helper()
	var width, height int64
	size := runTab{t, ctx}.value("[document.documentElement.scrollWidth, document.documentElement.scrollHeight].join(' ')")
	if _, err := fmt.Sscan(size, &width, &height); err != nil {
		t.Fatal(err)
	}
	if width > s.Width || s.Width > s.Height && height > s.Height {
		t.Errorf("%s: the page has %d by %d pixels", s.Name, width, height)
	}
}

func TestPagesFitAndAreAccessible(t *testing.T) {
	quick := []string{"README"}
	long := append(quick, "saga.compOvertakes", "service.retryStorm", "paxos.acceptKeepsPromise", "lsm.ackBeforeSync")
	for _, mistake := range slow.Or(quick, long) {
		t.Run(mistake, func(t *testing.T) {
			tab := openRun(t, reproPage(t, mistake))
			views := []string{"Sequence", "Operations", "Charts"}
			for i, screen := range Screens {
				tab.do(screen.Emulate(), Settle())
				for _, view := range slow.Or([]string{views[i%len(views)]}, views) {
					tab.value("viewer.open('" + view + "')")
					tab.do(Settle())
					fits(t, tab.ctx, screen)
					if slow.Or(i == 1 || i == 2, true) { // the tests of the cluster check the other screens
						accessible(t, tab.ctx)
					}
				}
			}
		})
	}
}

func TestCheckOfAccessibilityFindsPaleText(t *testing.T) {
	tab := openTab(t, savePage(t, `<!doctype html><p style="color: #aaa; background: #fff">pale</p>`))
	expect(t, "findings", inaccessible(t, tab.ctx), "color-contrast")
}
