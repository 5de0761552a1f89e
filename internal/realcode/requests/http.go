package requests

import (
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
)

// Limits of the headers that are kept of one message, and of what is shown of them.
const (
	maxFields      = 100
	maxShownFields = 4
	maxValue       = 48
	maxTarget      = 120
)

// A field is a header or a trailer.
type field struct{ name, value string }

type fields []field

func (f *fields) add(name, value string) {
	if len(*f) < maxFields {
		*f = append(*f, field{strings.ToLower(clip(name)), clip(value)})
	}
}

// clip returns as much of a text as is worth searching for secrets.
func clip(text string) string { return text[:min(len(text), maxKept)] }

// get returns the value of the first field with a name in lower case, or "".
func (f fields) get(name string) string {
	i := slices.IndexFunc(f, func(other field) bool { return other.name == name })
	if i < 0 {
		return ""
	}
	return f[i].value
}

// The headers that are the same in most messages, or different in all. Neither helps to compare two of them.
var (
	routineHeaders = []string{
		"age", "alt-svc", "b3", "baggage", "cache-control", "connection", "content-encoding", "content-language",
		"content-length", "content-security-policy", "content-type", "date", "expect", "expires", "host", "http2-settings",
		"keep-alive", "last-modified", "origin", "pragma", "proxy-connection", "referer", "referrer-policy", "server",
		"strict-transport-security", "te", "traceparent", "tracestate", "trailer", "transfer-encoding", "uber-trace-id",
		"user-agent", "vary", "via", "x-content-type-options", "x-frame-options", "x-powered-by", "x-xss-protection",
	}
	routinePrefixes = []string{":", "accept", "access-control-", "grpc-", "sec-", "x-b3-", "x-forwarded-"}
)

func isRoutine(name string) bool {
	begins := func(prefix string) bool { return strings.HasPrefix(name, prefix) }
	return slices.Contains(routineHeaders, name) || slices.ContainsFunc(routinePrefixes, begins)
}

// show returns the first telling fields. They are sorted, because Go sends those of HTTP/2 in the order of a map.
func (f fields) show(most, longest int) string {
	var shown []string
	for _, h := range f {
		if !isRoutine(h.name) && !redact.IsSecretHeader(h.name) {
			shown = append(shown, prose.SafeLine(h.name, maxValue)+": "+prose.SafeLine(redact.Payload(h.value), longest))
		}
	}
	sorted.Strings(shown)
	if len(shown) > most {
		shown = append(shown[:most], "...")
	}
	return strings.Join(shown, ", ")
}

// beginRequest adds an exchange whose request has this head.
func (s *stream) beginRequest(protocol, method, target string, head fields) *exchange {
	x := s.newExchange(protocol)
	x.Safe = method == "GET" || method == "HEAD" || method == "OPTIONS"
	m := s.begin(x, fromClient, s.inputs[fromClient].offset())
	verb := prose.SafeLine(method, maxValue) + " "
	m.setTitle(verb+redact.Payload(target), len(verb)+maxTarget)
	m.setHeaders(head)
	m.body = newBody(head, target)
	return x
}

// beginAnswer adds an answer with this head.
func (s *stream) beginAnswer(x *exchange, status int, head fields) *message {
	x.Failed = status >= 400
	m := s.begin(x, fromServer, s.inputs[fromServer].offset())
	m.Title = strings.TrimSpace(strconv.Itoa(status) + " " + statusText(status))
	m.setHeaders(head)
	m.body = newBody(head, x.Request.Title)
	return m
}

// addToBody adds data that was just taken from a side.
func (s *stream) addToBody(m *message, from side, data []byte) {
	m.body.add(data)
	s.extend(m, from, s.inputs[from].offset())
}

// statusText returns the phrase of RFC 9110 for a common status, or "". HTTP/2 sends none.
func statusText(status int) string {
	const phrases = ",101 Switching Protocols,200 OK,201 Created,202 Accepted,204 No Content,206 Partial Content," +
		"301 Moved Permanently,302 Found,303 See Other,304 Not Modified,307 Temporary Redirect,308 Permanent Redirect," +
		"400 Bad Request,401 Unauthorized,403 Forbidden,404 Not Found,405 Method Not Allowed,408 Request Timeout," +
		"409 Conflict,410 Gone,412 Precondition Failed,413 Content Too Large,422 Unprocessable Content," +
		"429 Too Many Requests,500 Internal Server Error,501 Not Implemented,502 Bad Gateway,503 Service Unavailable," +
		"504 Gateway Timeout,"
	_, rest, _ := strings.Cut(phrases, ","+strconv.Itoa(status)+" ")
	phrase, _, _ := strings.Cut(rest, ",")
	return phrase
}
