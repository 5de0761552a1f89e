package web

import (
	"encoding/json"
	"net/url"
	"strings"
)

// An escaper returns a value as it must be written after some text.
type escaper func(before, value string) string

func verbatim(_, value string) string { return value }

// escapeInURL is an [escaper], apart from the function that escapes a part of a path.
func (t Thing) escapeInURL(before, value string, inPath func(string) string) string {
	value = unquoted(value)
	_, afterScheme, _ := strings.Cut(before, "://")
	switch {
	case before == "":
		return resolve(t.origin, value)
	case strings.Contains(before, "?"):
		return escapeInQuery(before[strings.IndexByte(before, '?')+1:], value)
	case value == t.Location:
		return withoutHost(value)
	case !strings.Contains(afterScheme, "/"): // a host, or a whole path
		return value
	case strings.HasPrefix(value, "/") && !strings.HasSuffix(before, "/"): // a path below a prefix
		return value
	default:
		return inPath(value)
	}
}

// resolve returns the URL that a link has on a page. What is no URL stays as it is, and the request then says so.
func resolve(base, link string) string {
	page, err := url.Parse(base)
	if err != nil {
		return link
	}
	target, err := page.Parse(link)
	if err != nil || base == "" {
		return link
	}
	return target.String()
}

func withoutHost(link string) string {
	target, err := url.Parse(link)
	if err != nil || target.Host == "" {
		return link
	}
	return target.RequestURI()
}

// escapeSegments escapes a value that may be a relative link, and not only an ID.
func escapeSegments(value string) string {
	_, query, _ := strings.Cut(value, "?")
	if isEscaped(value) || strings.Contains(query, "=") {
		return value
	}
	return (&url.URL{Path: value}).EscapedPath()
}

// escapeInQuery is the [escaper] for queries and forms.
func escapeInQuery(before, value string) string {
	wholePairs := before == "" || strings.HasSuffix(before, "&")
	if wholePairs || isEscaped(value) {
		return value
	}
	return url.QueryEscape(value)
}

// isEscaped reports whether the service has evidently prepared a value for a URL.
func isEscaped(value string) bool {
	plain, err := url.PathUnescape(value)
	return err == nil && plain != value && !strings.ContainsAny(value, " #")
}

// bodyEscaper returns the escaper for a type of content, which may be "".
func bodyEscaper(contentType string) escaper {
	switch {
	case strings.Contains(contentType, "x-www-form-urlencoded"):
		return escapeInQuery
	case contentType == "" || strings.Contains(contentType, "json"):
		return escapeInJSON
	default:
		return verbatim
	}
}

func looksLikeJSON(text string) bool { return strings.IndexAny(strings.TrimSpace(text), `{["`) == 0 }

// escapeInJSON escapes a value within a string. Elsewhere it is JSON itself.
func escapeInJSON(before, value string) string {
	if !looksLikeJSON(before) || !endsInString(before) || !strings.ContainsFunc(value, needsEscape) {
		return value
	}
	quoted, _ := json.Marshal(value) // it takes any string
	return string(quoted[1 : len(quoted)-1])
}

func needsEscape(c rune) bool { return c == '"' || c == '\\' || c < ' ' }

func endsInString(text string) (inside bool) {
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '"':
			inside = !inside
		}
	}
	return inside
}

// unquoted returns the content of an answer that is a string of JSON, and any other as it is.
func unquoted(answer string) string {
	var content string
	if !strings.HasPrefix(answer, `"`) || json.Unmarshal([]byte(answer), &content) != nil {
		return answer
	}
	return content
}
