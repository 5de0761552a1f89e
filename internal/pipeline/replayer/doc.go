// Package replayer makes a saved run again, and says what has become of its failure: it is still there, it is fixed, or the
// file no longer tests it. [Exact] makes only the run of a file, and [Renew] also looks near it.
package replayer
