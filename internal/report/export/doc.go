// Package export writes recorded runs in the formats of other programs, and post-mortems and summaries in Markdown.
package export
