package web

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// A Call is one thing that a client of a [Service] does. It runs on the client's machine, so it may also use another
// library than the HTTP client that it gets, and then needs a timeout of its own.
//
// An error that is [fs.ErrNotExist] says that the thing is not there, and one that is [fs.ErrPermission] that the client
// must log in again. After any error, a change may or may not have taken effect.
type Call func(c *http.Client, t Thing) (answer string, err error)

// A Thing is what a [Call] is about, such as an order, a file or a message.
type Thing struct {
	Name    string // unique in the run, of lower-case letters and digits, and no part of another name; long in some runs
	Host    string // one of [Service.Hosts]
	Created string // the answer to [Service.Create]
	Login   string // the client's last answer to [Service.Login]

	// Location is the absolute URL in that header of the response to [Service.Create], which may have been a redirect.
	Location string

	origin  string   // the URL that has answered with Created, whose links are relative to it
	page    *page    // nil unless the call is for a list
	forgery *forgery // nil unless the thing was never created, and needs an ID
}

// Request returns a call that sends one request. Its answer is the body of the response. A status of 400 or more is an
// error: 404 and 410 are [fs.ErrNotExist], and 401 and 403 are [fs.ErrPermission]. Each header is a line such as
// "Authorization: Bearer {login.token}". A body that begins with {, [ or " has the type application/json by default.
//
// These words are replaced in the URL, the body and the headers:
//
//   - {name} and {host}, by those fields of the [Thing]
//   - {created} and {login}, by those answers without surrounding space
//   - {created.id}, {login.data.token} and the like, by a field of such an answer in JSON; a number selects from an array,
//     and -1 its last element
//   - {location}, only in the URL: at its beginning by [Thing.Location], and after a host by the path of that
//   - {cookie.NAME}, except in the URL, by the value of one of the client's cookies
//   - {name.0}, {name.1} and {name.2}, by the names of [Thing.Batch]
//   - {page.cursor} and the like, by a field of the previous page of [Service.List], and for the first page by nothing
//   - {page}, only in the URL, by the number of that page, from 1
//   - {offset}, in the URL or after a colon or an equals sign, by the number of entries on the pages before
//
// Values are escaped as their place requires: in a path, a query, a form or a string of JSON.
func Request(method, url, body string, headers ...string) Call {
	begins := func(prefix string) bool { return strings.HasPrefix(url, prefix) }
	if !slices.ContainsFunc([]string{"http://", "https://", "{created", "{location}"}, begins) {
		panic(fmt.Sprintf(`web.Request: the URL is %q: want one such as "http://api:8080/notes/{name}"`, url))
	}
	word := unknownWord(url)
	if word != "" {
		panic(fmt.Sprintf("web.Request: the URL %q has %s: want {name}, {host}, {location}, {page}, {offset}, "+
			"{created.FIELD}, {login.FIELD} or {page.FIELD}", url, word))
	}
	for _, header := range headers {
		if strings.Index(header, ":") < 1 || strings.HasPrefix(header, `{"`) { // which was meant as the body
			panic(fmt.Sprintf(`web.Request: a header is %q: want "Name: value"`, header))
		}
	}
	return requestTemplate{method, url, body, headers}.call
}

// A requestTemplate has the arguments of [Request].
type requestTemplate struct {
	method, url, body string
	headers           []string
}

// call is a [Call]. A slash in an ID may divide a path, as in "shelves/1/books/2", or be a character like any other, as in
// base64. Only the service knows, so it gets the second form if it has no use for the first.
func (r requestTemplate) call(c *http.Client, t Thing) (string, error) {
	divided, err := t.fillURL(r.url, escapeSegments)
	if err != nil {
		return "", err
	}
	answer, err := r.send(c, t, divided)
	if !isWrongPath(err) {
		return answer, err
	}
	whole, _ := t.fillURL(r.url, url.PathEscape) // it has the same words
	if whole == divided {
		return "", err
	}
	answer, secondErr := r.send(c, t, whole)
	if errors.Is(err, fs.ErrNotExist) && isWrongPath(secondErr) {
		return "", fmt.Errorf("%w, and with escaped slashes %v", err, secondErr)
	}
	return answer, secondErr
}

// isWrongPath reports whether an error has a status with which routers answer a path that they don't know.
func isWrongPath(err error) bool {
	status, ok := errors.AsType[*statusError](err)
	return ok && slices.Contains([]int{http.StatusNotFound, http.StatusBadRequest, http.StatusMethodNotAllowed}, status.code)
}

func (r requestTemplate) send(c *http.Client, t Thing, address string) (string, error) {
	target, err := url.Parse(address)
	if err != nil {
		return "", err
	}
	cookies := func() []*http.Cookie {
		if c.Jar == nil {
			return nil
		}
		return c.Jar.Cookies(target)
	}
	request, err := r.newRequest(words{Thing: t, cookies: cookies}, address)
	if err != nil {
		return "", err
	}
	return answerTo(c, request)
}

func (r requestTemplate) newRequest(w words, address string) (*http.Request, error) {
	header := make(http.Header)
	for _, template := range r.headers {
		line, err := w.replace(template, verbatim)
		if err != nil {
			return nil, err
		}
		name, value, _ := strings.Cut(line, ":")
		header.Add(name, strings.TrimSpace(value))
	}
	body, err := w.replace(r.body, bodyEscaper(header.Get("Content-Type")))
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequest(r.method, address, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header = header
	host := request.Header.Get("Host")
	if host != "" { // net/http ignores that header
		request.Host = host
	}
	if request.Header.Get("Content-Type") == "" && looksLikeJSON(body) {
		request.Header.Set("Content-Type", "application/json")
	}
	return request, nil
}

func answerTo(c *http.Client, request *http.Request) (string, error) {
	response, err := c.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return "", fmt.Errorf("%s %s: %w", request.Method, request.URL.Path, err)
	}
	if response.StatusCode >= http.StatusBadRequest {
		text := fmt.Sprintf("%s %s: %s", request.Method, request.URL.Path, response.Status)
		if len(body) > 0 {
			text += " " + excerpt(string(body))
		}
		return "", &statusError{response.StatusCode, text}
	}
	return string(body), nil
}

// A statusError is a response with a status of 400 or more.
type statusError struct {
	code int
	text string
}

func (e *statusError) Error() string { return e.text }

func (e *statusError) Is(target error) bool {
	switch e.code {
	case http.StatusNotFound, http.StatusGone:
		return target == fs.ErrNotExist
	case http.StatusUnauthorized, http.StatusForbidden:
		return target == fs.ErrPermission
	}
	return false
}

const longestExcerpt = 120

// excerpt returns the beginning of an answer, quoted.
func excerpt(answer string) string { return excerptUpTo(answer, longestExcerpt) }

func excerptUpTo(answer string, length int) string {
	answer = abbreviate(strings.TrimSpace(answer))
	if len(answer) <= length {
		return fmt.Sprintf("%#q", answer)
	}
	return fmt.Sprintf("%#q...", strings.ToValidUTF8(answer[:length], ""))
}
