package learner

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"sync/atomic"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/buggify"
)

// serveShop gives a voucher for each eighth order, and offers a fault that does no harm. Its bug is that it counts only in
// memory, so it gives the same voucher again after a restart.
func serveShop() {
	var orders atomic.Int64
	mux := http.NewServeMux()
	mux.HandleFunc("POST /orders", func(w http.ResponseWriter, _ *http.Request) {
		if buggify.Offer("the shop is busy") {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		n := orders.Add(1)
		if n%8 == 0 {
			fmt.Fprint(w, "voucher ", n/8)
		}
	})
	log.Fatal(http.ListenAndServe(":80", mux))
}

// order returns the voucher of an order, or "".
func order(client *http.Client) string {
	response, err := client.Post("http://shop/orders", "", nil)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	voucher, _ := io.ReadAll(response.Body)
	return string(voucher)
}

// shop is a service with the default profile and the default rest.
func shop(w *sim.World) scenarios.Setup {
	w.Machine("shop", serveShop)
	given := make(map[string]bool)
	customer := func(c *scenarios.Client) {
		client := web.Client(c.Process, 2*time.Second)
		c.Each(func(int) {
			voucher := order(client)
			w.Always("a voucher is given once", voucher == "" || !given[voucher])
			given[voucher] = true
		})
	}
	return scenarios.Setup{Workload: scenarios.Workload{Clients: 1, Operations: 20, Client: customer}}
}
