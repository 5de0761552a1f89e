package compare

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// A Slider is a parameter of a comparison that the playground can change. The texts of a comparison describe the
// defaults. Addresses of the playground store the IDs.
type Slider struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Unit    string `json:"unit"`
	Default int    `json:"default"`
	Min     int    `json:"min"`
	Max     int    `json:"max"`
	Step    int    `json:"step"`
}

var (
	capPartition        = Slider{"partition", "Length of the partition", "ms", 3000, 1200, 4000, 200}
	capTimeout          = Slider{"timeout", "Timeout of the clients", "ms", 300, 100, 1000, 50}
	pacelcDistance      = Slider{"distance", "Distance between the regions", "%", 100, 20, 200, 10}
	retriesLoad         = Slider{"load", "Load", "requests/s", 700, 200, 1000, 50}
	retriesTimeout      = Slider{"timeout", "Timeout of a try", "ms", 250, 50, 1000, 50}
	retriesPause        = Slider{"pause", "Pause of the server", "s", 1, 1, 8, 1}
	retriesBudget       = Slider{"budget", "Retry budget", "%", 10, 5, 100, 5}
	breakerLoad         = Slider{"load", "Load", "visitors/s", 400, 100, 800, 50}
	breakerWorkers      = Slider{"workers", "Workers of the shop", "", 50, 10, 300, 10}
	breakerPause        = Slider{"open", "Time that the breaker stays open", "ms", 2000, 250, 5000, 250}
	bulkheadLimit       = Slider{"limit", "Workers for each service", "", 50, 5, 100, 5}
	bulkheadDelay       = Slider{"delay", "Latency of the slow service", "ms", 3000, 100, 4000, 100}
	deadlinesLoad       = Slider{"load", "Load during the overload", "requests/s", 800, 300, 1200, 50}
	deadlinesShedding   = Slider{"shedding", "Wait after which a request is shed", "ms", 100, 20, 480, 20}
	herdLoad            = Slider{"load", "Load", "requests/s", 2000, 200, 3000, 200}
	herdCapacity        = Slider{"capacity", "Capacity of the server", "pages/s", 100, 50, 500, 10}
	balancingLoad       = Slider{"load", "Load", "requests/s", 1600, 400, 3200, 200}
	balancingCapacity   = Slider{"capacity", "Capacity of the slow replica", "requests/s", 100, 100, 400, 100}
	rolloutLoad         = Slider{"load", "Load", "requests/s", 500, 100, 1000, 50}
	rolloutWork         = Slider{"work", "Work for a request", "ms", 20, 5, 40, 5}
	identitySkew        = Slider{"skew", "Largest error of a clock", "ms", 2000, 0, 6000, 500}
	identityOutage      = Slider{"outage", "Outage of the issuer", "s", 5, 1, 12, 1}
	costStart           = Slider{"start", "Time to start a worker", "s", 3, 1, 10, 1}
	costBusy            = Slider{"busy", "Target for busy workers", "%", 60, 30, 95, 5}
	alertsThreshold     = Slider{"threshold", "Thresholds of the alerts", "%", 100, 25, 400, 25}
	migrationCrashes    = Slider{"crashes", "Time between crashes", "ms", 200, 50, 2000, 50}
	migrationRows       = Slider{"rows", "Rows", "", 2000, 100, 5000, 100}
	compactionBandwidth = Slider{"bandwidth", "Speed of compactions", "KB/s", 1024, 512, 4096, 256}
	compactionMemtable  = Slider{"memtable", "Size of the memtable", "KB", 8, 8, 64, 4}
	shardingBandwidth   = Slider{"bandwidth", "Speed of copying", "KB/s", 1000, 500, 4000, 250}
	isolationClients    = Slider{"clients", "Clients", "", 3, 2, 5, 1}
	isolationLists      = Slider{"lists", "Lists", "", 2, 1, 6, 1}
	commitOutage        = Slider{"outage", "Outage of the coordinator", "s", 10, 1, 20, 1}
	deliveryLoss        = Slider{"loss", "Message loss", "%", 5, 0, 20, 1}
	deliveryCrashes     = Slider{"crashes", "Time between crashes", "ms", 200, 100, 2000, 100}
)

// Settings are the values of sliders by their IDs. Those that are missing have their defaults.
type Settings map[string]int

func (s Settings) of(slider Slider) int {
	if value, ok := s[slider.ID]; ok {
		return value
	}
	return slider.Default
}

// duration returns the value of a slider whose unit is "s" or "ms".
func (s Settings) duration(slider Slider) time.Duration {
	if slider.Unit == "s" {
		return time.Duration(s.of(slider)) * time.Second
	}
	return time.Duration(s.of(slider)) * time.Millisecond
}

// check returns an error unless each value is one that its slider can have.
func (s Settings) check(sliders []Slider) error {
	for _, id := range slices.Sorted(maps.Keys(s)) {
		i := slices.IndexFunc(sliders, func(slider Slider) bool { return slider.ID == id })
		if i < 0 {
			known := each(sliders, func(slider Slider) string { return slider.ID })
			return fmt.Errorf("there is no slider %q: want one of %s", id, strings.Join(known, ", "))
		}
		if v, slider := s[id], sliders[i]; v < slider.Min || v > slider.Max || (v-slider.Min)%slider.Step != 0 {
			return fmt.Errorf("slider %s: %d: want %d to %d, in steps of %d",
				id, v, slider.Min, slider.Max, slider.Step)
		}
	}
	return nil
}
