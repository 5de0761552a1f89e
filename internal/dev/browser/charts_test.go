package browser

import "testing"

const isSimulated = "all('#computing')[0].value.startsWith('Simulated')"

func TestDaysOfAComparisonCountFromOne(t *testing.T) {
	tab := openPlayground(t)
	tab.navigate(`location.hash = '{"comparison":"objectives"}'`)
	tab.until(isSimulated)
	tab.do(Settle())
	tab.screenshot("days")
	for edge, day := range map[string]string{"left": "1", "right": "30"} {
		tab.holds(`all('#charts .plot > svg').map(plot => {
			plot.dispatchEvent(new PointerEvent('pointermove', { clientX: plot.getBoundingClientRect().` + edge + ` }))
			return plot.parentElement.querySelector('.readout strong').textContent
		}).join() === '` + day + "," + day + "'")
	}
}

func TestSlidersKeepTheirValuesAndPlaces(t *testing.T) {
	tab := openPlayground(t)
	tab.press("#to-comparisons")
	tab.set("#comparison", "migration")
	tab.set("#slider-crashes", "50")
	const isKept = "all('#slider-crashes')[0].value === '50' && decodeURIComponent(location.hash).includes('\"crashes\":50')"
	tab.press("#to-claims", "#to-comparisons")
	tab.holds(isKept)
	tab.set("#comparison", "delivery") // whose slider has the same ID
	tab.holds("all('#slider-crashes')[0].value === '200'")
	tab.set("#comparison", "migration")
	tab.holds(isKept)

	// A slider that moved while it is dragged would slip from under the pointer.
	for _, screen := range []Screen{Screens[2], Screens[0]} {
		tab.do(screen.Emulate(), Settle())
		tab.holds(`all('#comparison option').map(({ value }) => {
			Object.assign(all('#comparison')[0], { value }).onchange()
			const places = () => JSON.stringify(all('.sliders input').map(e => e.getBoundingClientRect())), before = places()
			for (const slider of all('.sliders input')) Object.assign(slider, { value: slider.max }).oninput()
			return places() === before ? '' : value + ' '
		}).join('') || true`)
	}
}

func TestLinesStayInsideOfThePlot(t *testing.T) {
	tab := openPlayground(t)
	tab.navigate(`location.hash = '{"comparison":"cost"}'`)
	tab.until(isSimulated)
	for _, screen := range []Screen{Screens[2], Screens[0]} {
		tab.do(screen.Emulate(), Settle())
		tab.screenshot("cost-" + screen.Name)
		tab.holds("all('#charts .plot .series').length > 0")
		tab.holds(`all('#charts .plot .series').filter(line => {
			const grid = [...line.parentElement.querySelectorAll('.grid')].map(g => g.getBBox()), box = line.getBBox()
			return box.y < grid.at(-1).y - 1 || box.y + box.height > grid[0].y + 1 || box.x + box.width > grid[0].x + grid[0].width + 1
		}).map(line => line.closest('figure').firstChild.textContent).join() || true`)
	}
}
