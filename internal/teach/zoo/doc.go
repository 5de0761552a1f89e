// Package zoo measures how hard each planted mistake is to find: how many runs
// a hunt needs until one fails, which checkers detect the mistake, and how
// small the failing run becomes. The correct version of the same protocol, run
// over the same seeds, is the negative control: none of its runs may fail.
package zoo
