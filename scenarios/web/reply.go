package web

import (
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"slices"
	"time"
)

// A reply is the result of a [Call], with what was seen of its requests. A call without HTTP has only text and err.
type reply struct {
	text string
	err  error

	status     int         // of the last response; 0 if the last request got none
	header     http.Header // of that response
	url        *url.URL    // of the last request
	redirected bool        // that request has followed a redirect
	page       string      // the path and query of the page to which that request was sent on for its result, or ""
	requested  string      // the last URL that the call has asked for itself
	location   string      // see [Thing.Location]
	question   string      // the URLs and bodies of all requests
	changes    int         // how often a request other than GET was written; net/http repeats some by itself
	endsInRead bool        // the last request was a GET
	request    string      // the method and the target of the last request, with the beginning of its body
}

// landed returns the path to which the call was redirected last, or "".
func (r *reply) landed() string {
	if !r.redirected {
		return ""
	}
	return r.url.Path
}

// hasOneChange reports whether the status is that of the only request which could have changed anything.
func (r *reply) hasOneChange() bool { return r.changes == 1 && !r.endsInRead }

// retryAfter returns for how long the service has asked to be left alone.
func (r *reply) retryAfter() time.Duration {
	const longest = time.Hour
	value := r.header.Get("Retry-After")
	if r.status < http.StatusBadRequest || value == "" {
		return 0
	}
	wait, err := time.ParseDuration(value + "s")
	if err == nil {
		return min(wait, longest)
	}
	// A date is on the clock of the server.
	then, errThen := http.ParseTime(value)
	now, errNow := http.ParseTime(r.header.Get("Date"))
	if errThen != nil || errNow != nil {
		return 0
	}
	return min(then.Sub(now)+time.Second, longest) // both are rounded down
}

// An observer is the transport of a session. Through it, calls that users write get what those of [Request] get.
type observer struct {
	next  http.RoundTripper
	reply *reply // of the call in progress, or nil
	page  *page  // that it is to get, or nil
}

// observe makes a call with a client whose requests pass the observer.
func (o *observer) observe(c *http.Client, call Call, t Thing) reply {
	var r reply
	o.reply, o.page = &r, t.page
	r.text, r.err = call(c, t)
	o.reply, o.page = nil, nil
	return r
}

// RoundTrip implements [http.RoundTripper].
func (o *observer) RoundTrip(request *http.Request) (*http.Response, error) {
	r := o.reply
	if r == nil {
		return o.next.RoundTrip(request)
	}
	r.redirected = request.Response != nil
	if !r.redirected {
		r.requested, r.page = request.URL.String(), ""
		request = o.page.aim(request)
	}
	r.url, r.status, r.header = request.URL, 0, nil
	body := beginningOfBody(request)
	r.question += request.URL.RequestURI() + " " + body + "\n"
	r.request = request.Method + " " + request.URL.RequestURI() + " " + body
	r.endsInRead = request.Method == http.MethodGet
	if !r.endsInRead {
		counter := &httptrace.ClientTrace{WroteHeaders: func() { r.changes++ }}
		request = request.WithContext(httptrace.WithClientTrace(request.Context(), counter))
	}

	response, err := o.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	r.status, r.header = response.StatusCode, response.Header
	location := response.Header.Get("Location")
	if location != "" {
		r.location = resolve(request.URL.String(), location)
	}
	target, err := response.Location()
	if err == nil && slices.Contains(redirectsToPage, response.StatusCode) {
		r.page = target.RequestURI()
	}
	return response, nil
}

// redirectsToPage has the statuses after which a client gets a page. After the others it sends the same request elsewhere,
// such as to a leader.
var redirectsToPage = []int{http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther}

// CloseIdleConnections is for [http.Client.CloseIdleConnections].
func (o *observer) CloseIdleConnections() { (&http.Client{Transport: o.next}).CloseIdleConnections() }

// beginningOfBody returns "" if the body can be read only once.
func beginningOfBody(request *http.Request) string {
	const longest = 4096
	if request.GetBody == nil {
		return ""
	}
	body, err := request.GetBody()
	if err != nil {
		return ""
	}
	defer body.Close()
	content, _ := io.ReadAll(io.LimitReader(body, longest)) // the request reports an error
	return string(content)
}
