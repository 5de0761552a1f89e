// Package s3 adds a stand-in for Amazon S3 to a world: gofakes3, with its objects in memory.
package s3

import (
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"seedbed.example/sim"
	"seedbed.example/sim/buggify"
)

// Add adds a server at http://s3:9000, with these buckets. List it in Setup.Reliable. Objects never expire, and
// PutBucketLifecycleConfiguration fails with BucketAlreadyExists.
func Add(w *sim.World, buckets ...string) sim.NodeID {
	return w.Machine("s3", func() {
		objects := s3mem.New()
		for _, name := range buckets {
			if err := objects.CreateBucket(name); err != nil {
				panic(err)
			}
		}
		panic(http.ListenAndServe(":9000", withFaults(refuseExpired(gofakes3.New(objects).Server()))))
	})
}

// withFaults offers the errors that the real service has, besides those of the network.
func withFaults(next http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		writes := r.Method != http.MethodGet && r.Method != http.MethodHead
		switch {
		case buggify.Offer("S3 throttles a request"):
			http.Error(w, "<Error><Code>SlowDown</Code></Error>", http.StatusServiceUnavailable)
		case writes && buggify.Offer("an S3 write is done, but reported as failed"):
			next.ServeHTTP(httptest.NewRecorder(), r)
			http.Error(w, "<Error><Code>InternalError</Code></Error>", http.StatusInternalServerError)
		default:
			next.ServeHTTP(w, r)
		}
	}
}

// refuseExpired refuses presigned URLs that have expired, which gofakes3 would accept for ever.
func refuseExpired(next http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		signed, _ := time.Parse("20060102T150405Z", r.URL.Query().Get("X-Amz-Date"))
		valid, err := time.ParseDuration(r.URL.Query().Get("X-Amz-Expires") + "s")
		if err == nil && time.Since(signed) > valid {
			const body = "<Error><Code>AccessDenied</Code><Message>Request has expired</Message></Error>"
			http.Error(w, body, http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	}
}
