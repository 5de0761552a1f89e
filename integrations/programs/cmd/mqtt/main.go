// Command mqtt is an MQTT broker. It logs with glog, counts messages with OpenCensus, and publishes that count as the
// topic "census". Both libraries start a goroutine in init.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/golang/glog"
	mqtt "github.com/mochi-mqtt/server/v2"
	"github.com/mochi-mqtt/server/v2/hooks/auth"
	"github.com/mochi-mqtt/server/v2/listeners"
	"github.com/mochi-mqtt/server/v2/packets"
	"go.opencensus.io/stats"
	"go.opencensus.io/stats/view"
)

var published = stats.Int64("published", "the size of a message of a client", stats.UnitBytes)

func main() {
	flag.Parse()
	defer glog.Flush()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	server := mqtt.New(&mqtt.Options{InlineClient: true})
	check(server.AddHook(new(auth.AllowHook), nil))
	check(server.AddHook(new(counter), nil))
	check(server.AddListener(listeners.NewTCP(listeners.Config{ID: "tcp", Address: ":1883"})))
	check(view.Register(&view.View{Measure: published, Aggregation: view.Count()}))
	view.RegisterExporter(exporter{server})
	view.SetReportingPeriod(time.Second)
	check(server.Serve())
	<-ctx.Done()
	check(server.Close())
}

func check(err error) {
	if err != nil {
		glog.Exit(err)
	}
}

// A counter is a hook that records the messages of clients.
type counter struct{ mqtt.HookBase }

func (*counter) ID() string               { return "counter" }
func (*counter) Provides(event byte) bool { return event == mqtt.OnPublished }

func (*counter) OnPublished(c *mqtt.Client, p packets.Packet) {
	if !c.Net.Inline {
		stats.Record(context.Background(), published.M(int64(len(p.Payload))))
		glog.Warningf("%s has published %q", c.ID, p.Payload) // a warning wakes the goroutine that flushes the files
	}
}

type exporter struct{ server *mqtt.Server }

func (e exporter) ExportView(d *view.Data) {
	for _, row := range d.Rows {
		check(e.server.Publish("census", fmt.Append(nil, row.Data.(*view.CountData).Value), true, 0))
	}
}
