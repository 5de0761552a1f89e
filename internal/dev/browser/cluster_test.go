package browser

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	fault "seedbed.example/sim/faults"
)

const nodesAreApart = `(boxes => boxes.every((a, i) => boxes.slice(i + 1).every(b =>
	a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top ||
	(a.width < 30 && Math.hypot(a.x - b.x, a.y - b.y) >= a.width))))(
	all('.stage .node').map(n => n.getBoundingClientRect()))`

func (tab runTab) seek(at time.Duration) {
	tab.t.Helper()
	tab.value(fmt.Sprintf("viewer.seek(%d)", at))
}

func TestClusterShowsAStaleRead(t *testing.T) {
	tab := openRun(t, reproPage(t, "README"))
	tab.shows("[data-node='1']", "leader of term 2", "commit index 4")
	tab.shows("[data-node='5']", "leader of term 1", "commit index 1", "cut off until 312.5 ms", "bug in step ")
	tab.shows(".node.wrong", "client 2", "read x → nothing")
	tab.holds(`all('[data-node="5"] .cell:not(.empty)').length === 1`)
	tab.holds(`all('[data-node="1"] .cell:not(.empty)').length === 4`)
	tab.holds("all('.stage .chosen.wrong').length === 1 && all('.stage .link.cut').length === 0")
	tab.holds("all('.stage .link.was-cut').length === 4") // the fault has ended, and is still in view
	tab.shows("#lines .bug", "node 5 receives Read", "answers the read from its own state")
	tab.shows("#diagram .bug", "answers the read")

	tab.seek(280 * time.Millisecond)
	tab.shows("[data-node='1']", "follower")
	tab.shows(".node.cut-off", "node 5")
	tab.holds("all('.stage .link.cut').length === 4 && all('.node.wrong').length === 0")

	tab.holds(`(() => {
		const m = viewer.run.messages.find(m => m.name === 'Propose') // from a client below to the server on top
		const y = share => {
			viewer.seek(m.sent + (m.arrives - m.sent) * share)
			return all('.stage .message').find(e => e.textContent.includes('Propose')).querySelector('circle').cy.baseVal.value
		}
		return y(0.2) > y(0.8) + 50
	})()`)
}

func TestClusterPlaysToTheEnd(t *testing.T) {
	tab := openRun(t, reproPage(t, "README"))
	tab.do(moving.Emulate())
	wrong := tab.value("viewer.cursor.event")
	tab.keys("kk")
	tab.click(".speed")
	tab.value("self.flying = 0, viewer.on('cursor', c => { if (!c.event) self.flying += all('.stage .message').length })")
	tab.value("new Promise(done => (viewer.on('cursor', c => c.event === " + wrong + " && done()), viewer.play()))")
	tab.holds("flying > 0")
}

// A pinger has no method Status, so the picture shows its fields.
type pinger struct {
	env   sim.Env
	peers int
	heard int
}

func (p *pinger) Start(env sim.Env) {
	p.env = env
	var timer sim.Timer
	timer = env.NewTimer(func() {
		env.Send(env.ID()%sim.NodeID(p.peers)+1, "ping")
		timer.Reset(100 * time.Millisecond)
	})
	timer.Reset(100 * time.Millisecond)
}

func (p *pinger) Receive(sim.NodeID, sim.Message) { p.heard++ }

func pingers(t *testing.T, n int) runTab {
	t.Helper()
	scenario := runner.New("ring", func(w *sim.World) runner.Setup {
		for i := range n {
			w.AddNode(fmt.Sprint("n", i+1), func() sim.Node { return &pinger{peers: n} })
		}
		w.Go("waiter", func(p *sim.Process) { p.Sleep(time.Second) })
		return runner.Setup{}
	})
	during := func(f fault.Fault) fault.Entry {
		return fault.Entry{At: 350 * time.Millisecond, For: 300 * time.Millisecond, Fault: f}
	}
	return openRun(t, runPage(t, scenario, runner.Config{Plan: fault.Plan{
		during(fault.OneWay{From: []sim.NodeID{2}, To: []sim.NodeID{1}}),
		during(fault.Crash{Nodes: []sim.NodeID{3}}), during(fault.Pause{Node: 4}),
	}}))
}

func TestClusterShowsFaultsAndTheFieldsOfAnyNode(t *testing.T) {
	tab := pingers(t, 4)
	tab.seek(250 * time.Millisecond)
	tab.shows("[data-node='1']", "heard 2")
	tab.holds("all('.stage :is(.down, .paused, .oneway)').length === 0")
	tab.seek(500 * time.Millisecond)
	tab.shows(".node.down", "n3", "down")
	tab.shows(".node.paused", "n4", "paused")
	tab.shows(".link.oneway", "from n2 to n1")
	accessible(t, tab.ctx)
	tab.seek(700 * time.Millisecond)
	tab.shows("[data-node='3']", "restarted at 650 ms")
}

func TestClusterOf25NodesIsLegible(t *testing.T) {
	tab := pingers(t, 25)
	for _, screen := range []Screen{Screens[0], Screens[3]} {
		tab.do(screen.Emulate(), Settle())
		tab.seek(500 * time.Millisecond)
		tab.holds(nodesAreApart)
		tab.holds("all('.stage .node.dot').length === 25 && all('.stage .node.down').length === 1")
		tab.shows(".cards [data-node='25']", "n25", "heard 4")
		fits(t, tab.ctx, screen)
	}
	accessible(t, tab.ctx)
}

func TestNodesOfAnyNumberHaveRoom(t *testing.T) {
	tab := openRun(t, reproPage(t, "README"))
	expect(t, "sizes without room", "["+tab.value(`import('seedbed/layout.js').then(({ arrange }) => {
		const wrong = []
		for (const room of [372, 434, 980]) for (let n = 0; n <= 30; n++) for (const clients of [0, 3, 40]) {
			const group = (count, height) => ({ count, width: 190, heights: () => Array(count).fill(height) })
			const cast = { servers: group(n, 100), clients: group(clients, 47), links: [], peers: true, orders: new Map() }
			const { servers, clients: below, width, height, dots } = arrange(cast, room, 380)
			const boxes = [...servers, ...below]
			const outside = b => !(b.x >= b.width / 2 && b.x + b.width / 2 <= width && b.y + b.height / 2 <= height)
			const meet = (a, b) => dots && a.width === a.height ? Math.hypot(a.x - b.x, a.y - b.y) < a.width :
				Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2
			if (boxes.some((a, i) => outside(a) || boxes.slice(i + 1).some(b => meet(a, b)))) wrong.push([room, n, clients])
		}
		return wrong.join('; ')
	})`)+"]", "[]")
}

func TestViewerReportsPressesOnNodesLinksAndMessages(t *testing.T) {
	tab := openRun(t, reproPage(t, "README"))
	tab.value(`import('seedbed/viewer.js').then(({ Viewer }) => {
		self.viewer = new Viewer(all('#viewer')[0], { interactive: true })
		viewer.show(JSON.parse(all('#data')[0].textContent))
		const m = viewer.run.messages.find(m => m.name === 'Propose')
		viewer.seek((m.sent + m.arrives) / 2)
		self.heard = []
		for (const name of ['node', 'link', 'message']) {
			viewer.on(name, ({ element, send, ...rest }) => heard.push(name + ' ' + Object.values(rest).join(' ')))
		}
	})`)
	tab.do(Settle())
	tab.click("[data-node='2']")
	tab.click("[data-key='2-3'] .wire")
	tab.click(".message[aria-label^=Propose] circle")
	expect(t, "presses", tab.value("heard.join('; ')"), "node 2; link 2 3; message 6 1 Propose")
}

func TestMessagesOnOneRouteDoNotPileUp(t *testing.T) {
	s := runner.New("burst", func(w *sim.World) runner.Setup {
		w.AddNode("sender", func() sim.Node {
			return &mute{func(env sim.Env) {
				for range 100 {
					env.Send(2, gossip{})
				}
			}}
		})
		w.AddNode("receiver", func() sim.Node { return &mute{func(sim.Env) {}} })
		return runner.Setup{}
	})
	tab := openRun(t, runPage(t, s, runner.Config{Plan: fault.Plan{}}))
	tab.seek(time.Microsecond)
	tab.holds("viewer.run.inFlight(viewer.cursor).length === 100 && all('.stage .message').length === 1")
}
