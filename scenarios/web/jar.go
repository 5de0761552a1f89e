//seedbed:allow the goroutines that share a jar run on a simulated machine

package web

import (
	"cmp"
	"math"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"seedbed.example/sim"
)

// A jar keeps cookies by the clock of a process. Package cookiejar reads the real clock outside of [sim.Process.Run], so
// the store only decides which cookies belong to a URL. Their expiry and their order are decided here.
type jar struct {
	process *sim.Process

	mu      sync.Mutex
	store   *cookiejar.Jar // gets the cookies without their expiry
	entries []jarEntry     // in the order in which they are sent: the longest path first, and then the oldest
}

// A cookieID is equal for two cookies if one replaces the other.
type cookieID struct{ name, domain, path string }

// A jarEntry is a cookie as it was given to the store.
type jarEntry struct {
	id      cookieID
	origin  url.URL
	cookie  http.Cookie
	expires time.Time // zero for never
}

// SetCookies implements [http.CookieJar].
func (j *jar) SetCookies(u *url.URL, cookies []*http.Cookie) {
	j.locked(func() { j.set(u, cookies) })
}

// Cookies implements [http.CookieJar].
func (j *jar) Cookies(u *url.URL) (cookies []*http.Cookie) {
	j.locked(func() { cookies = j.get(u) })
	return cookies
}

// addMissing returns a request that has the cookies of the jar, unless it has others with their names.
func (j *jar) addMissing(request *http.Request) *http.Request {
	complete := request
	for _, cookie := range j.Cookies(request.URL) {
		if len(request.CookiesNamed(cookie.Name)) == 0 {
			complete = complete.Clone(request.Context())
			complete.AddCookie(cookie)
		}
	}
	return complete
}

// locked calls f with the lock held. There are no scheduling points within a Once, so a goroutine of the machine never
// pauses with the lock, for which the process could not wait.
func (j *jar) locked(f func()) {
	new(sync.Once).Do(func() {
		j.mu.Lock()
		defer j.mu.Unlock()
		f()
	})
}

func (j *jar) set(u *url.URL, cookies []*http.Cookie) {
	for _, cookie := range cookies {
		entry := jarEntry{id: identifyCookie(u, cookie), origin: *u, cookie: *cookie, expires: cookie.Expires}
		if cookie.MaxAge != 0 {
			seconds := min(max(cookie.MaxAge, -1), math.MaxInt32) // so that it fits a duration
			entry.expires = j.now().Add(time.Duration(seconds) * time.Second)
		}
		entry.cookie.MaxAge, entry.cookie.Expires = 0, time.Time{}
		j.store.SetCookies(u, []*http.Cookie{&entry.cookie})

		replaced := slices.IndexFunc(j.entries, func(e jarEntry) bool { return e.id == entry.id })
		if replaced >= 0 {
			j.entries[replaced] = entry
		} else {
			j.entries = append(j.entries, entry)
		}
		j.removeExpired()
	}
	slices.SortStableFunc(j.entries, func(a, b jarEntry) int { return len(b.id.path) - len(a.id.path) })
}

func (j *jar) get(u *url.URL) []*http.Cookie {
	j.removeExpired()
	position := func(c *http.Cookie) int {
		return slices.IndexFunc(j.entries, func(e jarEntry) bool { return e.cookie.Name == c.Name && e.cookie.Value == c.Value })
	}
	cookies := j.store.Cookies(u)
	slices.SortStableFunc(cookies, func(a, b *http.Cookie) int { return position(a) - position(b) })
	return cookies
}

func (j *jar) removeExpired() {
	kept := j.entries[:0]
	for _, entry := range j.entries {
		if entry.expires.IsZero() || entry.expires.After(j.now()) {
			kept = append(kept, entry)
			continue
		}
		entry.cookie.MaxAge = -1
		j.store.SetCookies(&entry.origin, []*http.Cookie{&entry.cookie})
	}
	j.entries = kept
}

func (j *jar) now() time.Time {
	w := worldOf(j.process)
	wall, _ := w.Clock(int(j.process.ID()))
	return wall
}

// identifyCookie fills in the default domain and path of RFC 6265.
func identifyCookie(origin *url.URL, cookie *http.Cookie) cookieID {
	domain := strings.Trim(cmp.Or(cookie.Domain, origin.Hostname()), ".")
	path := cookie.Path
	if !strings.HasPrefix(path, "/") {
		lastSlash := max(strings.LastIndex(origin.Path, "/"), 0)
		path = cmp.Or(origin.Path[:lastSlash], "/")
	}
	return cookieID{cookie.Name, strings.ToLower(domain), path}
}

func hasExpiry(cookie *http.Cookie) bool { return cookie.MaxAge > 0 || !cookie.Expires.IsZero() }
