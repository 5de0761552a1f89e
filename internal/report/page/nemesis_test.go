package page

import (
	"fmt"
	"strings"
	"testing"

	"seedbed.example/internal/histories/historyfile"
)

func TestPageOfAHistoryHasTheFaultsOfItsFile(t *testing.T) {
	const file = `
{:process 0, :type :invoke, :f :write, :value 1, :time 10}
{:process :nemesis, :type :info, :f :start-partition, :value :majority, :time 20}
{:process :nemesis, :type :info, :f :start-partition, :value [:isolated "n1"], :time 21}
{:process :nemesis, :type :info, :f :kill, :value "n2", :time 30}
{:process :nemesis, :type :info, :f :stop-packet, :time 35}
{:process :nemesis, :type :info, :f :start, :value :all, :time 40}
{:process :nemesis, :type :info, :f :stop-partition, :time 50}
{:process :nemesis, :type :info, :f :pause, :time "never"}
{:process 0, :type :ok, :f :write, :value 1, :time 60}
`
	recording, err := historyfile.Decode(strings.NewReader(file), historyfile.JepsenEDN)
	if err != nil {
		t.Fatal(err)
	}
	c := &Check{History: recording.History, Notation: func(text string) string { return text }}
	for _, f := range recording.Faults {
		c.Faults = append(c.Faults, Fault(f))
	}
	p := newHistoryData(Heading{})
	c.addOperations(p, c.shownOperations())

	var got []string
	for _, s := range p.Spans {
		got = append(got, fmt.Sprint(s.Text, " ", int(s.Began)))
	}
	const want = `start-partition [:isolated "n1"] 20; kill "n2" 30; stop-packet 35; start :all 40; stop-partition 50; pause 50`
	if strings.Join(got, "; ") != want || len(p.Events) != 8 {
		t.Errorf("got %d events, and %s: want 8, and %s", len(p.Events), strings.Join(got, "; "), want)
	}
}
