//go:build linux && slow

package fleet

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"golang.org/x/sys/unix"

	"seedbed.example/checkers"
	"seedbed.example/cli"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

const (
	// A range has the seeds of about a second on one core. These must be enough for two ranges on a fast computer.
	namespaceSeeds = 400
	// Only the namespaces of the test have a route to this address, which is that of its first host.
	namespaceServer = "192.0.2.1:4222"
)

// A fleet on three hosts hunts a program. One worker is cut off and comes back with a result that is no longer needed,
// and another one is killed. The report is that of a hunt on one computer.
//
// The test needs root and iproute2, and a build for machines: .ci/slow fleet runs it.
func TestPartitionAndKillInNamespaces(t *testing.T) {
	// Ctrl-C must not end this process before it has removed its namespaces.
	ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt, syscall.SIGTERM)
	t.Cleanup(stop)
	// Nor must a line of its log, if go test has ended first and no longer reads it.
	brokenPipes := make(chan os.Signal, 1)
	signal.Notify(brokenPipes, syscall.SIGPIPE)
	t.Cleanup(func() { signal.Stop(brokenPipes) })
	ctx, cancel := context.WithTimeout(ctx, 20*time.Minute) // the first hunt may have to build the program
	defer cancel()

	hosts := newHosts(t, 3)
	center, remote, doomed := hosts[0], hosts[1], hosts[2]
	huntArgs := []string{"hunt", "store", "--seeds", fmt.Sprint(namespaceSeeds), "--repros", t.TempDir(), "--format", "json"}
	want := center.startHunt(t, huntArgs...).report(ctx, t)
	if want.Runs != namespaceSeeds || want.Verdict != checkers.Holds || want.Operations == 0 || len(want.Evidence) == 0 {
		t.Fatalf("the hunt without a fleet gives nothing to compare with: %+v", want)
	}

	ctx, cancel = context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	server := center.command("server")
	server.Dir = t.TempDir()
	startProcess(t, "server", server)
	results := observeResults(ctx, t, center)
	fleetHunt := center.startHunt(t, append(huntArgs, "--fleet", "nats://"+namespaceServer)...)

	// Each of two workers takes a range, and waits in its first run. So the faults hit work in progress at any speed of
	// the computer. The workers start one after the other, so the first one has the range from seed 0.
	cutOff := remote.startWorker(t, "worker that is cut off")
	cutOffRun := cutOff.nextRun(ctx, t)
	victim := doomed.startWorker(t, "worker that is killed")
	victimRun := victim.nextRun(ctx, t)

	remote.disconnect(t)
	cutOff.release()

	// The server gives the range to another worker only if it has heard nothing for a whole lease.
	substitute := center.startWorker(t, "substitute")
	substitute.release()
	substitute.awaitRun(ctx, t, cutOffRun)
	first := results.nextFor(ctx, t, 0)
	t.Log("the substitute has run the seeds of the worker that is cut off")

	// Without the substitute, the hunt can only end if the worker that was cut off takes seeds again.
	substitute.interrupt(ctx, t)
	remote.connect(t)
	// On a busy computer, the substitute may have repeated its request. If the test waits here in vain, check also that
	// the workers have different inboxes, which a build for machines does not give them by itself.
	late := results.nextFor(ctx, t, 0)
	for senderOf(late) == senderOf(first) {
		late = results.nextFor(ctx, t, 0)
	}
	t.Log("the worker that was cut off has sent its late result")

	// The victim has kept the hunt from ending, so the late result had the chance to be counted.
	joined := results.huntOf(ctx, t, first)
	victimFrom := sizeOfRanges(ctx, t, joined) // it has the second range
	if n := storedResults(ctx, t, joined, victimFrom); n != 0 {
		t.Fatalf("before the kill, the seeds from %d have %d results, want none", victimFrom, n)
	}
	victim.kill()
	cutOff.awaitRun(ctx, t, victimRun)
	t.Logf("the worker that was cut off has taken the range of the one that was killed, from seed %d", victimFrom)

	// A worker takes new seeds only when the server has answered its last result, so this number is final.
	if n := storedResults(ctx, t, joined, 0); n != 1 {
		t.Fatalf("the seeds that two workers have run have %d results, want 1", n)
	}
	got := fleetHunt.report(ctx, t)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("-alone +fleet:\n%s", diff)
	}
	t.Logf("alone and in the fleet: %+v", got)
}

func init() { roles["command"] = storeCommand }

// storeCommand is the command of a user who has one scenario: clients use a register in a program that crashes.
func storeCommand(string) {
	isWorker := os.Args[1] == "work"
	cli.Main(scenarios.New("store", func(w *sim.World) scenarios.Setup {
		w.Program("store", sim.Command{Dir: "../sim/machinetest", Package: "./testdata/program", Args: []string{"serve"}})
		linearizable := scenarios.Linearizable(w, "register")
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: func(p *sim.Process) scenarios.Store { return lineClient{p} }},
			Faults:   "crash",
			Check: func() (checkers.Verdict, []checkers.Violation) {
				if isWorker {
					announceAndWait(w.Hash())
				}
				return linearizable()
			},
		}
	}))
}

// announceAndWait tells the test of a run, and waits until the test has closed the standard input. It is for the check,
// where the simulation is over, and where the watchdog waits two minutes and not ten seconds.
func announceAndWait(run sim.Hash) {
	fmt.Println(run)
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// A lineClient is a client of the program, which stores each line unless it is empty, and answers with its value.
type lineClient struct{ *sim.Process }

func (c lineClient) Do(in history.Input) (out history.Output, err error) {
	var value string
	c.Run(func() { value, err = exchangeLine(in.Value) })
	if in.F == history.Read {
		out = history.Output{Value: value, Found: value != ""}
	}
	return out, err
}

// exchangeLine runs on a machine, so its network and its clock are simulated.
func exchangeLine(line string) (string, error) {
	conn, err := net.DialTimeout("tcp", "store:7000", time.Second)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(time.Second)); err != nil {
		return "", err
	}
	if _, err := fmt.Fprintln(conn, line); err != nil {
		return "", err
	}
	answer, err := bufio.NewReader(conn).ReadString('\n')
	return strings.TrimSpace(answer), err
}

// A host is a network namespace with a veth pair to a bridge. The bridge has a namespace too, so that the network of
// the computer stays as it is.
type host struct {
	namespace       string
	bridgeNamespace string
	port            string // the end of the pair at the bridge
}

// newHosts returns connected hosts with the addresses 192.0.2.1, 192.0.2.2 and so on.
func newHosts(t *testing.T, n int) []host {
	t.Helper()
	prefix := "seedbed-" + rand.Text()[:10]
	bridgeNamespace := prefix + "-bridge"
	addNamespace(t, bridgeNamespace)
	mustIP(t, "-n", bridgeNamespace, "link", "add", "name", "br0", "up", "type", "bridge")

	var hosts []host
	for i := 1; i <= n; i++ {
		h := host{fmt.Sprintf("%s-%d", prefix, i), bridgeNamespace, fmt.Sprintf("port%d", i)}
		addNamespace(t, h.namespace)
		mustIP(t, "-n", bridgeNamespace, "link", "add", "name", h.port, "up",
			"type", "veth", "peer", "name", "eth0", "netns", h.namespace)
		mustIP(t, "-n", h.namespace, "address", "add", fmt.Sprintf("192.0.2.%d/24", i), "dev", "eth0")
		mustIP(t, "-n", h.namespace, "link", "set", "dev", "eth0", "up")
		mustIP(t, "-n", h.namespace, "link", "set", "dev", "lo", "up")
		h.connect(t)
		hosts = append(hosts, h)
	}
	return hosts
}

// addNamespace adds a network namespace, which is removed with its devices and processes when the test ends.
func addNamespace(t *testing.T, name string) {
	t.Helper()
	mustIP(t, "netns", "add", name)
	t.Cleanup(func() {
		defer mustIP(t, "netns", "delete", name)
		// The processes of the test have ended by now, but their children, such as a compiler, may be left.
		for _, word := range strings.Fields(mustIP(t, "netns", "pids", name)) {
			pid, err := strconv.Atoi(word)
			if err == nil && pid != os.Getpid() {
				_ = syscall.Kill(pid, syscall.SIGKILL)
			}
		}
	})
}

// mustIP runs the command ip, and returns its output.
func mustIP(t *testing.T, args ...string) string {
	t.Helper()
	output, err := exec.Command("ip", args...).CombinedOutput()
	if err != nil {
		t.Fatalf("ip %s: %v (this test needs root and iproute2)\n%s", strings.Join(args, " "), err, output)
	}
	return string(output)
}

func (h host) connect(t *testing.T) {
	t.Helper()
	mustIP(t, "-n", h.bridgeNamespace, "link", "set", "dev", h.port, "master", "br0")
}

// disconnect makes all packets from and to the host vanish. Its link stays up, so its kernel does not notice.
func (h host) disconnect(t *testing.T) {
	t.Helper()
	mustIP(t, "-n", h.bridgeNamespace, "link", "set", "dev", h.port, "nomaster")
}

// Dial connects from this host. It implements [nats.CustomDialer].
func (h host) Dial(network, address string) (net.Conn, error) {
	// A socket belongs to the namespace of the thread that creates it.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	own, err := os.Open("/proc/thread-self/ns/net")
	if err != nil {
		return nil, err
	}
	defer own.Close()
	hosts, err := os.Open("/var/run/netns/" + h.namespace)
	if err != nil {
		return nil, err
	}
	defer hosts.Close()

	if err := unix.Setns(int(hosts.Fd()), unix.CLONE_NEWNET); err != nil {
		return nil, err
	}
	conn, dialErr := net.Dial(network, address)
	if err := unix.Setns(int(own.Fd()), unix.CLONE_NEWNET); err != nil {
		panic(err) // other goroutines must not get this thread
	}
	return conn, dialErr
}

// command returns a command for this program in another role, on the host. The command ip replaces itself with the
// program, so signals reach that.
func (h host) command(role string, args ...string) *exec.Cmd {
	c := exec.Command("ip", "netns", "exec", h.namespace, os.Args[0])
	c.Args = append(c.Args, args...)
	c.Env = append(os.Environ(), roleVariable+"="+role, addressVariable+"="+namespaceServer)
	c.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} // a test that panics or is killed can't clean up
	return c
}

// A process is a command that has started, and that ends with the test at the latest.
type process struct {
	name  string
	cmd   *exec.Cmd
	ended chan struct{}
	err   error // of Wait; it is set before ended is closed
}

func startProcess(t *testing.T, name string, c *exec.Cmd) *process {
	t.Helper()
	var stderr bytes.Buffer
	c.Stderr = &stderr
	c.WaitDelay = 10 * time.Second // a child of a process that was killed may keep its pipes open
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	p := &process{name: name, cmd: c, ended: make(chan struct{})}
	go func() {
		p.err = c.Wait()
		close(p.ended)
	}()
	t.Cleanup(func() {
		p.kill()
		if t.Failed() {
			t.Logf("the %s (%v) has printed:\n%s", name, c.ProcessState, &stderr)
		}
	})
	return p
}

// kill sends SIGKILL, and waits until the process has ended.
func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	<-p.ended
}

// interrupt ends the process as Ctrl-C does.
func (p *process) interrupt(ctx context.Context, t *testing.T) {
	t.Helper()
	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatalf("the %s: %v", p.name, err)
	}
	p.awaitEnd(ctx, t)
	if p.err != nil {
		t.Fatalf("the %s: %v", p.name, p.err)
	}
}

func (p *process) awaitEnd(ctx context.Context, t *testing.T) {
	t.Helper()
	select {
	case <-p.ended:
	case <-ctx.Done():
		t.Fatalf("the %s has not ended: %v", p.name, context.Cause(ctx))
	}
}

// A huntProcess is the command hunt with --format json.
type huntProcess struct {
	*process
	stdout *bytes.Buffer
}

// A huntReport is the part of its output that is the same for two hunts of the same seeds.
type huntReport struct {
	Verdict                                      checkers.Verdict
	Reason, TraceHash                            string
	Runs, Events, Messages, Operations, Answered uint64
	Injected                                     map[string]int
	Evidence                                     []map[string]any
}

func (h host) startHunt(t *testing.T, args ...string) huntProcess {
	t.Helper()
	stdout := new(bytes.Buffer)
	c := h.command("command", args...)
	c.Stdout = stdout
	return huntProcess{startProcess(t, "hunt", c), stdout}
}

// report waits for the end of the hunt.
func (p huntProcess) report(ctx context.Context, t *testing.T) huntReport {
	t.Helper()
	p.awaitEnd(ctx, t)
	var report huntReport
	err := json.Unmarshal(p.stdout.Bytes(), &report)
	if err != nil || p.err != nil {
		t.Fatalf("the hunt: %v\n%s", errors.Join(p.err, err), p.stdout)
	}
	return report
}

// A workerProcess is the command work. Until it is released, it waits in its first run and renews its lease.
type workerProcess struct {
	*process
	stdin io.Closer
	runs  <-chan string // the trace hash of each run, which stands for its seed; closed when the process has ended
}

func (h host) startWorker(t *testing.T, name string) workerProcess {
	t.Helper()
	// With one core, it makes the runs in its own process and in the order of their seeds.
	c := h.command("command", "work", "nats://"+namespaceServer, "--workers", "1")
	stdin, err := c.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	p := startProcess(t, name, c)

	runs := make(chan string, 2*namespaceSeeds) // the worker must not wait for the test to read them
	go func() {
		defer close(runs)
		lines := bufio.NewScanner(stdout)
		for lines.Scan() {
			runs <- lines.Text()
		}
	}()
	return workerProcess{p, stdin, runs}
}

func (w workerProcess) release() { w.stdin.Close() }

// nextRun waits until the worker is in the check of another run, and returns its trace hash.
func (w workerProcess) nextRun(ctx context.Context, t *testing.T) string {
	t.Helper()
	select {
	case run, ok := <-w.runs:
		if !ok {
			t.Fatalf("the %s has ended", w.name)
		}
		return run
	case <-ctx.Done():
		t.Fatalf("the %s has not made the run that the test waits for: %v", w.name, context.Cause(ctx))
		return ""
	}
}

// awaitRun waits until the worker has made the run with a trace hash.
func (w workerProcess) awaitRun(ctx context.Context, t *testing.T, want string) {
	t.Helper()
	run := w.nextRun(ctx, t)
	for run != want {
		run = w.nextRun(ctx, t)
	}
}

// A resultObserver sees each result of seeds that reaches the server, also one that the server refuses to store.
type resultObserver struct {
	connection   *nats.Conn
	subscription *nats.Subscription
}

// observeResults waits until the server on a host answers, and subscribes to the results of all hunts.
func observeResults(ctx context.Context, t *testing.T, h host) resultObserver {
	t.Helper()
	connected := make(chan struct{})
	connection, err := nats.Connect("nats://"+namespaceServer, nats.SetCustomDialer(h),
		nats.RetryOnFailedConnect(true), nats.MaxReconnects(-1), nats.ReconnectWait(50*time.Millisecond),
		nats.ConnectHandler(func(*nats.Conn) { close(connected) }))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(connection.Close)
	select {
	case <-connected:
	case <-ctx.Done():
		t.Fatalf("the server does not answer: %v", context.Cause(ctx))
	}

	subscription, err := connection.SubscribeSync("seedbed.*.result.seeds.*")
	if err != nil {
		t.Fatal(err)
	}
	if err := connection.FlushWithContext(ctx); err != nil {
		t.Fatal(err)
	}
	return resultObserver{connection, subscription}
}

// nextFor waits for the next result of the range that begins with a seed.
func (o resultObserver) nextFor(ctx context.Context, t *testing.T, from uint64) *nats.Msg {
	t.Helper()
	for {
		m, err := o.subscription.NextMsgWithContext(ctx)
		if err != nil {
			t.Fatalf("no further result of the seeds from %d has reached the server: %v", from, err)
		}
		if strings.HasSuffix(m.Subject, fmt.Sprintf(".%d", from)) {
			return m
		}
	}
}

// senderOf returns the inbox of the connection that has sent a request. The rest of the reply subject names the request.
func senderOf(m *nats.Msg) string { return m.Reply[:strings.LastIndexByte(m.Reply, '.')] }

// huntOf returns the hunt that a result belongs to. Unlike [client.join], it adds nothing to the stream.
func (o resultObserver) huntOf(ctx context.Context, t *testing.T, result *nats.Msg) *hunt {
	t.Helper()
	id := strings.Split(result.Subject, ".")[1]
	streams, err := jetstream.New(o.connection)
	if err != nil {
		t.Fatal(err)
	}
	stream, err := streams.Stream(ctx, streamPrefix+id)
	if err != nil {
		t.Fatal(err)
	}
	return &hunt{id: id, stream: stream}
}

func sizeOfRanges(ctx context.Context, t *testing.T, h *hunt) uint64 {
	t.Helper()
	m, err := h.stream.GetLastMsgForSubject(ctx, h.subject("task", "all", "size"))
	if err != nil {
		t.Fatal(err)
	}
	size, err := strconv.ParseUint(string(m.Data), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	return size
}

// storedResults returns how many results the server has stored for the range that begins with a seed.
func storedResults(ctx context.Context, t *testing.T, h *hunt, from uint64) uint64 {
	t.Helper()
	subject := h.subject("result", "seeds", fmt.Sprint(from))
	info, err := h.stream.Info(ctx, jetstream.WithSubjectFilter(subject))
	if err != nil {
		t.Fatal(err)
	}
	return info.State.Subjects[subject]
}
