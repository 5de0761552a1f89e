//go:build linux && (amd64 || arm64) && (long || slow)

//seedbed:allow its HTTP code runs on simulated machines, or through web.Client

package machinetest

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// serveHTTPFeatures has a path for each feature of HTTP. Any other path describes the request.
func serveHTTPFeatures(w http.ResponseWriter, r *http.Request) {
	controller := http.NewResponseController(w)
	switch r.URL.Path {
	case "/login":
		http.SetCookie(w, &http.Cookie{Name: "session", Value: "1"})
		http.SetCookie(w, &http.Cookie{Name: "age", Value: "2", MaxAge: 3})
		http.SetCookie(w, &http.Cookie{Name: "date", Value: "3", Expires: time.Now().Add(6 * time.Second)})
		http.SetCookie(w, &http.Cookie{Name: "deep", Value: "4", Path: "/home"})
		http.Redirect(w, r, "/home", http.StatusTemporaryRedirect)
	case "/loop":
		time.Sleep(200 * time.Millisecond)
		http.Redirect(w, r, "/loop", http.StatusFound)
	case "/stuck":
		<-r.Context().Done()
	case "/peer":
		io.WriteString(w, r.RemoteAddr)
	case "/refuse":
		w.WriteHeader(http.StatusForbidden)
	case "/gzip":
		w.Header().Set("Content-Encoding", "gzip")
		packer := gzip.NewWriter(w)
		io.WriteString(packer, "unpacked")
		packer.Close()
	case "/events":
		w.Header().Set("Content-Type", "text/event-stream")
		io.WriteString(w, "data: 1\n")
		controller.Flush()
		<-r.Context().Done()
	case "/upgrade":
		conn, buffered, _ := w.(http.Hijacker).Hijack()
		defer conn.Close()
		io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n")
		io.Copy(conn, buffered)
	case "/duplex":
		controller.EnableFullDuplex()
		for lines := bufio.NewScanner(r.Body); lines.Scan(); {
			fmt.Fprintln(w, lines.Text())
			controller.Flush()
		}
	case "/flood":
		var err error
		for err == nil {
			_, err = w.Write(bytes.Repeat([]byte("more\n"), 10_000))
		}
	case "/abort":
		panic(http.ErrAbortHandler)
	default:
		body, _ := io.ReadAll(r.Body)
		w.Header().Set("Trailer", "Sum")
		fmt.Fprintln(w, r.Method, r.Header, r.ContentLength, string(body), r.Trailer)
		w.Header().Set("Sum", "7")
	}
}

// A clientProbe uses an HTTP client, and notes what it sees.
type clientProbe struct {
	*http.Client
	base  string
	world *sim.World
	sleep func(time.Duration)
	after func(time.Duration, func())
	seen  []string
}

func (c *clientProbe) note(values ...any) { c.seen = append(c.seen, fmt.Sprintf("%v", values)) }

func (c *clientProbe) request(method, path string, body io.Reader) *http.Request {
	request, _ := http.NewRequest(method, c.base+path, body)
	if path == "/upgrade" {
		request.Header = http.Header{"Upgrade": {"websocket"}, "Connection": {"Upgrade"}}
	}
	return request
}

func (c *clientProbe) get(path string) { c.do(c.request("GET", path, nil)) }

func (c *clientProbe) do(request *http.Request) {
	began := c.world.Now()
	r, err := c.Do(request)
	if err != nil {
		failure := err.(*url.Error)
		_, nested := failure.Err.(*url.Error)
		c.note(failure.Op, nested, failure.Timeout(), errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled),
			(c.world.Now() - began).Round(100*time.Millisecond))
		return
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	c.note(r.Status, r.Proto, r.ContentLength, r.Uncompressed, r.TLS != nil, r.Request.URL, string(body), err, r.Trailer)
}

// peer identifies the connection of the next request.
func (c *clientProbe) peer() string {
	response, err := c.Get(c.base + "/peer")
	if err != nil {
		panic(err)
	}
	defer response.Body.Close()
	address, _ := io.ReadAll(response.Body)
	return string(address)
}

func (c *clientProbe) outliveCookies() {
	c.do(c.request("POST", "/login", strings.NewReader("again")))
	for range 2 {
		c.sleep(4 * time.Second)
		c.get("/")
	}
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// An onRead is an empty reader that calls a function.
type onRead func()

func (f onRead) Read([]byte) (int, error) {
	f()
	return 0, io.EOF
}

// probeClient returns what a probe sees with the client of "net/http", or with web.Client "inside" or "outside" of Run.
func probeClient(t *testing.T, client, scheme string, use func(*clientProbe)) []string {
	t.Helper()
	var c *clientProbe
	s := runner.Unwrap(scenarios.New("client", func(w *sim.World) scenarios.Setup {
		web.API(w, "app.example", http.HandlerFunc(serveHTTPFeatures))
		w.Go("client", func(p *sim.Process) {
			c = &clientProbe{Client: web.Client(p, time.Second), base: scheme + "://app.example", world: w, sleep: time.Sleep}
			if client == "outside" {
				c.sleep = p.Sleep
				c.after = func(d time.Duration, f func()) { w.At(w.Now()+d, f) }
				use(c)
				return
			}
			c.after = func(d time.Duration, f func()) { time.AfterFunc(d, f) }
			p.Run(func() {
				if client == "net/http" {
					jar, _ := cookiejar.New(nil)
					transport := &http.Transport{ExpectContinueTimeout: time.Second}
					c.Client = &http.Client{Transport: transport, Jar: jar, Timeout: time.Second}
				}
				use(c)
			})
		})
		return scenarios.Setup{Faults: "calm"}
	}))
	r := mustRun(t, s, runner.Config{})
	if r.Verdict != checkers.Holds || len(c.seen) == 0 {
		t.Errorf("%s: %v, %v, after %q", client, r.Verdict, r.Violations, c.seen)
	}
	return c.seen
}

var clientContracts = []struct {
	name       string
	onlyInside bool
	use        func(*clientProbe)
}{
	{name: "cookies expire", use: (*clientProbe).outliveCookies},
	{name: "jar is read and set", use: func(c *clientProbe) {
		c.get("/login")
		home, _ := url.Parse(c.base + "/home")
		c.note(c.Jar.Cookies(home))
		c.Jar.SetCookies(home, []*http.Cookie{
			{Name: "session", MaxAge: -1}, {Name: "age", Value: "kept", Domain: ".App.example", Path: "/"},
			{Name: "secure", Value: "5", Secure: true}, {Name: "foreign", Value: "6", Domain: "other.example"},
		})
		c.sleep(4 * time.Second)
		c.get("/home")
	}},
	{name: "jar is replaced", use: func(c *clientProbe) {
		c.get("/login")
		c.Jar, _ = cookiejar.New(nil)
		c.get("/")
		c.outliveCookies()
	}},
	{name: "no jar", use: func(c *clientProbe) {
		c.Jar = nil
		c.get("/login")
	}},
	{name: "wrapped transport", use: func(c *clientProbe) {
		inner := c.Transport
		c.Transport = roundTripFunc(func(request *http.Request) (*http.Response, error) {
			response, err := inner.RoundTrip(request)
			c.note(request.Header, response.Request == request)
			return response, err
		})
		c.get("/login")
	}},
	{name: "upgrade", use: func(c *clientProbe) {
		c.Timeout = 0
		response, _ := c.Do(c.request("GET", "/upgrade", nil))
		c.sleep(3 * time.Second)
		c.note(io.WriteString(response.Body.(io.Writer), "ping\n"))
		c.note(bufio.NewReader(response.Body).ReadString('\n'))
		c.note(response.Body.Close())
	}},
	{name: "no upgrade", use: func(c *clientProbe) {
		for _, path := range []string{"/", "/stuck"} {
			request := c.request("GET", "/upgrade", nil)
			request.URL.Path = path
			c.do(request)
		}
	}},
	{name: "events", use: func(c *clientProbe) {
		response, _ := c.Get(c.base + "/events")
		defer response.Body.Close()
		events := bufio.NewReader(response.Body)
		c.note(events.ReadString('\n'))
		_, err := events.ReadString('\n')
		c.note(os.IsTimeout(err), c.world.Now().Round(time.Second))
	}},
	{name: "trailers", use: func(c *clientProbe) {
		trailer := http.Header{"Digest": nil}
		request := c.request("PUT", "/", io.MultiReader(strings.NewReader("data"), onRead(func() { trailer.Set("Digest", "4") })))
		request.Trailer = trailer
		c.do(request)
	}},
	{name: "canceled", use: func(c *clientProbe) {
		ctx, cancel := context.WithCancel(context.Background())
		c.after(300*time.Millisecond, cancel)
		c.do(c.request("GET", "/stuck", nil).WithContext(ctx))
		c.do(c.request("GET", "/", nil).WithContext(ctx))
	}},
	{name: "errors", use: func(c *clientProbe) {
		c.get("/stuck")
		c.get("/abort")
		c.get(":81/")
	}},
	{name: "own timeout", use: func(c *clientProbe) {
		c.Timeout = 700 * time.Millisecond
		c.get("/stuck")
		c.get("/loop")
	}},
	{name: "idle connections", use: func(c *clientProbe) {
		first := c.peer()
		c.note(c.peer() == first)
		c.CloseIdleConnections()
		c.note(c.peer() == first)
	}},
	{name: "gzip, HEAD, password and CheckRedirect", use: func(c *clientProbe) {
		c.get("/gzip")
		c.do(c.request("HEAD", "/gzip", nil))
		c.base = strings.Replace(c.base, "//", "//ann:secret@", 1)
		c.get("/")
		c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		c.get("/login")
	}},
	{name: "deadline", onlyInside: true, use: func(c *clientProbe) {
		ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
		defer cancel()
		c.do(c.request("GET", "/stuck", nil).WithContext(ctx))
	}},
	{name: "expect", onlyInside: true, use: func(c *clientProbe) {
		for _, path := range []string{"/refuse", "/"} {
			request := c.request("PUT", path, io.MultiReader(onRead(func() { c.note("sent") }), strings.NewReader("data")))
			request.Header.Set("Expect", "100-continue")
			c.do(request)
		}
	}},
	{name: "goroutines", onlyInside: true, use: func(c *clientProbe) {
		probes := []clientProbe{*c, *c, *c}
		var group sync.WaitGroup
		for i := range probes {
			group.Go(func() { probes[i].get("/login") })
		}
		group.Wait()
		c.note(probes[0].seen, probes[1].seen, probes[2].seen)
	}},
}

func TestClientIsLikeThatOfNetHTTP(t *testing.T) {
	for _, contract := range clientContracts {
		for _, scheme := range []string{"http", "https"} {
			t.Run(contract.name+"/"+scheme, func(t *testing.T) {
				want := probeClient(t, "net/http", scheme, contract.use)
				equal(t, probeClient(t, "inside", scheme, contract.use), want...)
				if !contract.onlyInside {
					equal(t, probeClient(t, "outside", scheme, contract.use), want...)
				}
			})
		}
	}
}

func TestClientRecoversFromADeadConnection(t *testing.T) {
	for _, scheme := range []string{"http", "https"} {
		var answered []bool
		s := runner.Unwrap(scenarios.New("dead", func(w *sim.World) scenarios.Setup {
			answered = nil
			web.API(w, "app.example", http.NotFoundHandler())
			w.Go("client", func(p *sim.Process) {
				client := web.Client(p, 300*time.Millisecond)
				for range 3 {
					_, err := client.Get(scheme + "://app.example/")
					answered = append(answered, err == nil)
					p.Sleep(time.Second)
				}
			})
			return scenarios.Setup{}
		}))
		mustRun(t, s, runner.Config{Plan: readPlan(t, `{"at":"500ms","fault":"blackhole","node":1,"when":"receives","times":1}`)})
		if fmt.Sprint(answered) != "[true false true]" {
			t.Errorf("%s: answered: %v", scheme, answered)
		}
	}
}

func TestClientLeavesAConnectionThatMayBeDead(t *testing.T) {
	for _, own := range []time.Duration{0, 900 * time.Millisecond} {
		seen := probeClient(t, "inside", "https", func(c *clientProbe) {
			c.Timeout = own
			first := c.peer()
			c.Get(c.base + "/abort")
			c.note("after an error", c.peer() == first)

			// Another request keeps the connection busy, and must not suffer.
			other := make(chan error)
			time.AfterFunc(500*time.Millisecond, func() {
				_, err := c.Get(c.base + "/stuck")
				other <- err
			})
			c.Get(c.base + "/stuck")
			c.note("after a timeout", c.peer() == first)
			c.note("the other times out", os.IsTimeout(<-other))
		})
		equal(t, seen, "[after an error true]", "[after a timeout false]", "[the other times out true]")
	}
}
