package runspec

// Domains are those of the choices that Seedbed and its bundled scenarios make in a run. A test can have further ones. Files
// have these names, so none is ever removed.
var Domains = []string{
	"rand", "buggify", "interleave", "settings", "workload", "script",

	"network corruption", "network damage", "network delay", "network delay of the copy", "network duplicate",
	"network latency", "network latency of the copy", "network loss", "network reorder", "network reorder of the copy",

	"disk bit rot", "disk crash", "disk directory order", "disk eviction", "disk failed pages", "disk failed size",
	"disk failed truncation", "disk ignored advice", "disk ignored sync", "disk latency", "disk metadata failure",
	"disk misdirected sector", "disk misdirected write", "disk read failure", "disk rewritten page", "disk rotten bit",
	"disk skipped commit", "disk sync failure", "disk torn sector", "disk torn size", "disk unreadable page",
	"disk unreadable sector", "disk write failure",

	"machine pause", "machine pauses", "machine random", "programs", "rare pause", "rare sites", "slow start", "thread order",

	"core", "flip", "invariants", "plan", "react", "rest", "sabotage", "sample",

	"operation time", "primarybackup", "request", "service", "start", "tuning", "wall clock", "world",
}
