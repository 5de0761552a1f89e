// Package browser tests the HTML pages that Seedbed writes, in a real browser. It is
// a module of its own, so that users of Seedbed do not get its dependencies.
//
// It controls Chromium with chromedp, which is plain Go. The library rod would download
// a browser of its own, and Playwright needs Node.js.
//
// The tests of accessibility run axe-core (MPL-2.0) with the rules of WCAG 2.2 AA. No page
// contains it.
package browser
