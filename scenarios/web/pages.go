package web

import (
	"cmp"
	"encoding/json"
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A page says which part of a list a call is to get. Nil is the first one.
type page struct {
	number   int    // from 1
	offset   int    // the number of entries of the pages before
	previous string // the answer for the page before

	// The request for the URL first is sent to link instead, unless that is nil.
	first string
	link  *url.URL

	// The call says how it selects pages by using {page}, {offset} or {page.FIELD}.
	numbered bool
	cursor   string // the path of the field
}

// value returns what replaces {page}, or that word with a path.
func (p *page) value(path string) string {
	if p == nil {
		p = &page{number: 1}
	}
	if path == "" {
		p.numbered = true
		return strconv.Itoa(p.number)
	}
	p.cursor = path
	cursor, _ := field(p.previous, path) // the first page has none
	return cursor
}

// offsetValue returns what replaces {offset}.
func (p *page) offsetValue() string {
	if p == nil {
		return "0"
	}
	p.numbered = true
	return strconv.Itoa(p.offset)
}

// aim returns the request for the page, if it gets that for the first one.
func (p *page) aim(request *http.Request) *http.Request {
	if p == nil || p.link == nil || request.URL.String() != p.first {
		return request
	}
	aimed := request.Clone(request.Context())
	// The host stays, since services often put a public name into their links, which the world does not have.
	aimed.URL.Path, aimed.URL.RawPath, aimed.URL.RawQuery = p.link.Path, p.link.RawPath, p.link.RawQuery
	return aimed
}

// next returns the page that follows one with this reply, or nil.
func (p *page) next(r *reply) *page {
	next := &page{number: p.number + 1, previous: r.text, first: r.requested}
	switch {
	case p.cursor != "":
		cursor := next.value(p.cursor)
		if cursor == "" || cursor == p.value(p.cursor) {
			return nil
		}
	case p.numbered:
	default:
		next.link = linkToNext(r)
		if next.link == nil {
			return nil
		}
	}
	return next
}

// list returns the answers for all pages of the list of a host. The list ends when the link or the cursor is missing, or when
// a page repeats or is not found.
func (s *session) list(host string) (pages []string, err error) {
	// Some lists never end: a feed has a next page for what is yet to come.
	const mostBarren = 20
	barren, most := 0, mostBarren*(1+len(s.attempted))
	for p := (&page{number: 1}); barren < mostBarren && p.number <= most; {
		r := s.call("list", s.List, Thing{Host: host, page: p})
		beyondEnd := p.number > 1 && isWrongPath(r.err)
		if beyondEnd || r.err == nil && slices.Contains(pages, r.text) {
			break
		}
		if r.err != nil {
			return pages, r.err
		}
		pages = append(pages, r.text)
		previous := p
		p = p.next(&r)
		if p == nil {
			break
		}
		p.offset = previous.offset + s.countEntries(r.text)
		barren++
		if s.hasAnyThing(r.text) {
			barren = 0
		}
	}
	return pages, nil
}

// linkToNext returns the URL of the next page, or nil.
func linkToNext(r *reply) *url.URL {
	link := cmp.Or(linkInHeader(r.header), linkInBody(r.text))
	if link == "" || r.url == nil {
		return nil
	}
	target, err := r.url.Parse(link)
	if err != nil || target.RequestURI() == r.url.RequestURI() {
		return nil
	}
	return target
}

const relNext = `\brel\s*=\s*(?:["'](?:[^"']*\s)?)?next(?:["'\s;,>]|$)`

var (
	nextInHeader = regexp.MustCompile(`(?i)<([^>]*)>[^<]*` + relNext) // RFC 8288
	nextTag      = regexp.MustCompile(`(?i)<(?:a|link)\s[^>]*` + relNext + `[^<>]*`)
	hrefOfTag    = regexp.MustCompile(`(?i)\bhref=["']([^"']*)`)
)

func linkInHeader(header http.Header) string {
	for _, line := range header.Values("Link") {
		match := nextInHeader.FindStringSubmatch(line)
		if match != nil {
			return match[1]
		}
	}
	return ""
}

// linkInBody finds the link in JSON, HTML or Atom.
func linkInBody(text string) string {
	if !strings.Contains(text, "next") && !strings.Contains(text, "Next") {
		return ""
	}
	if json.Valid([]byte(text)) {
		value, _ := parseJSON(text)
		return linkInJSON(value, false)
	}
	match := hrefOfTag.FindStringSubmatch(nextTag.FindString(text))
	if match == nil {
		return ""
	}
	return html.UnescapeString(match[1])
}

// linkInJSON returns a URL below a key with "next" in it, as in HAL, JSON:API and OData, or beside the relation "next".
func linkInJSON(value any, isNext bool) (link string) {
	switch value := value.(type) {
	case string:
		// An opaque cursor may begin with a slash too. Then the service does not know that page, which ends the list.
		if isNext && (strings.IndexAny(value, "/?") == 0 || strings.Contains(value, "://")) {
			return value
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			named := strings.Contains(strings.ToLower(key), "next")
			link = cmp.Or(link, linkInJSON(value[key], isNext || named))
		}
	case []any: // other elements are the things themselves
		for _, e := range value {
			if element(e, "rel") == "next" || element(e, "relation") == "next" {
				return linkInJSON(e, true)
			}
		}
	}
	return link
}
