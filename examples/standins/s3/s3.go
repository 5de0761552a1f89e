// Package s3 adds a stand-in for Amazon S3 to a world: gofakes3, with its objects in memory.
package s3

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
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
		panic(http.ListenAndServe(":9000", withFaults(refuseExpired(newServer(objects)))))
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

// A server adds to gofakes3 what S3 checks: conditions, checksums and the sizes of parts. It also keeps the ETags of
// multipart uploads, for which gofakes3 would later report the MD5 of the contents.
type server struct {
	*s3mem.Backend
	fake http.Handler

	mutex sync.Mutex                // makes a condition and its request one step
	parts map[string]map[int][]byte // of unfinished uploads, by their IDs
	etags map[contents]string       // of the objects that uploads have made
}

// contents names an object with the ETag that gofakes3 has for it.
type contents struct{ bucket, key, md5 string }

// A request is one whose body has arrived.
type request struct {
	*http.Request
	bucket, key string
	query       url.Values
	body        []byte
}

// A refusal is an error of S3.
type refusal struct {
	status int
	code   string
}

var (
	notModified        = &refusal{http.StatusNotModified, "NotModified"}
	noSuchKey          = &refusal{http.StatusNotFound, "NoSuchKey"}
	preconditionFailed = &refusal{http.StatusPreconditionFailed, "PreconditionFailed"}
	notImplemented     = &refusal{http.StatusNotImplemented, "NotImplemented"}
)

func badRequest(code string) *refusal { return &refusal{http.StatusBadRequest, code} }

func newServer(objects *s3mem.Backend) *server {
	s := &server{Backend: objects, parts: make(map[string]map[int][]byte), etags: make(map[contents]string)}
	s.fake = gofakes3.New(s).Server()
	return s
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// The mutex is not held while the network is used, or one slow client would stop the others.
	body, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, "<Error><Code>IncompleteBody</Code></Error>", http.StatusBadRequest)
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	if strings.HasPrefix(r.Header.Get("X-Amz-Content-Sha256"), "STREAMING-") {
		body, _ = io.ReadAll(httputil.NewChunkedReader(bytes.NewReader(body))) // gofakes3 refuses broken chunks
	}
	bucket, key, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")

	answer := httptest.NewRecorder()
	s.mutex.Lock()
	refused := s.serve(answer, &request{r, bucket, key, r.URL.Query(), body})
	s.mutex.Unlock()

	maps.Copy(w.Header(), answer.Header())
	if refused != nil {
		http.Error(w, "<Error><Code>"+refused.code+"</Code></Error>", refused.status)
		return
	}
	w.WriteHeader(answer.Code)
	_, _ = answer.Body.WriteTo(w) // the client may have gone
}

func (s *server) serve(w *httptest.ResponseRecorder, r *request) *refusal {
	if refused := checkBody(r); refused != nil {
		return refused
	}
	switch {
	case r.query.Has("uploadId"):
		return s.serveUpload(w, r)
	case r.key == "" && r.Method == http.MethodPost && r.query.Has("delete"):
		return s.deleteObjects(w, r)
	case r.key == "", r.query.Has("uploads"), r.query.Has("tagging"), r.query.Has("acl"):
		s.fake.ServeHTTP(w, r.Request)
		return nil
	case r.Method == http.MethodGet, r.Method == http.MethodHead:
		return s.readObject(w, r)
	}
	return s.writeObject(w, r)
}

// Objects and their conditions.

// An entry is what conditions ask about. It is zero if there is no such object.
type entry struct {
	etag     string
	modified time.Time
}

// find returns a version of an object, or the current one for "".
func (s *server) find(bucket, key, version string) entry {
	found, err := s.HeadObject(bucket, key)
	if version != "" {
		found, err = s.HeadObjectVersion(bucket, key, gofakes3.VersionID(version))
	}
	if err != nil || found.IsDeleteMarker {
		return entry{}
	}
	modified, _ := http.ParseTime(found.Metadata["Last-Modified"])
	return entry{s.etagOf(bucket, key, gofakes3.FormatETag(found.Hash)), modified}
}

// etagOf returns the ETag that S3 has in place of that of gofakes3.
func (s *server) etagOf(bucket, key, md5 string) string {
	if etag, ok := s.etags[contents{bucket, key, md5}]; ok {
		return etag
	}
	return md5
}

// matches reports whether a list of ETags has that of an object. S3 does not insist on their quotes.
func (e entry) matches(list string) bool {
	return e.etag != "" && slices.ContainsFunc(strings.Split(list, ","), func(tag string) bool {
		tag = strings.TrimSpace(tag)
		return tag == "*" || strings.Trim(tag, `"`) == strings.Trim(e.etag, `"`)
	})
}

// take removes a condition from a request, so that gofakes3 does not evaluate it again.
func (r *request) take(header string) string {
	defer r.Header.Del(header)
	return strings.Join(r.Header.Values(header), ",")
}

// checkRead evaluates the conditions of a read, whose headers begin with a prefix. A date counts only without the
// corresponding ETag.
func (r *request) checkRead(prefix string, e entry) *refusal {
	match, noneMatch := r.take(prefix+"If-Match"), r.take(prefix+"If-None-Match")
	unmodifiedSince, _ := http.ParseTime(r.take(prefix + "If-Unmodified-Since"))
	modifiedSince, _ := http.ParseTime(r.take(prefix + "If-Modified-Since"))
	switch {
	case e.etag == "": // gofakes3 says what is missing
		return nil
	case match != "" && !e.matches(match), match == "" && !unmodifiedSince.IsZero() && e.modified.After(unmodifiedSince):
		return preconditionFailed
	case e.matches(strings.ReplaceAll(noneMatch, "W/", "")), noneMatch == "" && !e.modified.After(modifiedSince):
		return notModified
	}
	return nil
}

// checkWrite evaluates the conditions of a write or a deletion.
func checkWrite(match, noneMatch string, e entry) *refusal {
	switch {
	case noneMatch != "" && noneMatch != "*":
		return notImplemented
	case match != "" && e.etag == "":
		return noSuchKey
	case match != "" && !e.matches(match), e.matches(noneMatch):
		return preconditionFailed
	}
	return nil
}

func (s *server) readObject(w *httptest.ResponseRecorder, r *request) *refusal {
	found := s.find(r.bucket, r.key, r.query.Get("versionId"))
	refused := r.checkRead("", found)
	if refused == nil {
		s.fake.ServeHTTP(w, r.Request)
	}
	if found.etag != "" {
		w.Header().Set("ETag", found.etag)
	}
	return refused
}

// writeObject serves PutObject, CopyObject and DeleteObject.
func (s *server) writeObject(w *httptest.ResponseRecorder, r *request) *refusal {
	source, _ := url.PathUnescape(r.Header.Get("X-Amz-Copy-Source"))
	bucket, key, isCopy := strings.Cut(strings.TrimPrefix(source, "/"), "/")
	if isCopy && r.checkRead("X-Amz-Copy-Source-", s.find(bucket, key, "")) != nil {
		return preconditionFailed
	}
	if refused := checkWrite(r.take("If-Match"), r.take("If-None-Match"), s.find(r.bucket, r.key, "")); refused != nil {
		return refused
	}
	s.fake.ServeHTTP(w, r.Request)
	if r.Method == http.MethodPut && w.Code == http.StatusOK {
		delete(s.etags, s.current(r)) // an upload may have had the same contents
	}
	return nil
}

// current returns the contents of the object that a request has just written.
func (s *server) current(r *request) contents {
	written, err := s.HeadObject(r.bucket, r.key)
	if err != nil {
		return contents{}
	}
	return contents{r.bucket, r.key, gofakes3.FormatETag(written.Hash)}
}

// deleteObjects lets gofakes3 delete those objects whose ETags match, and adds errors for the others.
func (s *server) deleteObjects(w *httptest.ResponseRecorder, r *request) *refusal {
	var asked struct {
		Object []struct{ Key, VersionId, ETag string }
		Quiet  bool
	}
	if xml.Unmarshal(r.body, &asked) != nil {
		return badRequest("MalformedXML")
	}
	allowed := gofakes3.DeleteRequest{Quiet: asked.Quiet}
	var result gofakes3.MultiDeleteResult
	for _, o := range asked.Object {
		if refused := checkWrite(o.ETag, "", s.find(r.bucket, o.Key, "")); refused != nil {
			result.Error = append(result.Error, gofakes3.ErrorResult{Key: o.Key, Code: gofakes3.ErrorCode(refused.code)})
			continue
		}
		allowed.Objects = append(allowed.Objects, gofakes3.ObjectID{Key: o.Key, VersionID: o.VersionId})
	}

	body, _ := xml.Marshal(allowed)
	r.Body = io.NopCloser(bytes.NewReader(body))
	s.fake.ServeHTTP(w, r.Request)
	if w.Code == http.StatusOK && xml.Unmarshal(w.Body.Bytes(), &result) == nil { // which appends to the errors
		w.Body.Reset()
		_ = xml.NewEncoder(w).Encode(result)
	}
	return nil
}

// ListBucket corrects the ETags in a list of gofakes3, which calls it.
func (s *server) ListBucket(bucket string, prefix *gofakes3.Prefix, page gofakes3.ListBucketPage) (*gofakes3.ObjectList, error) {
	list, err := s.Backend.ListBucket(bucket, prefix, page)
	if err != nil {
		return nil, err
	}
	for _, o := range list.Contents {
		o.ETag = s.etagOf(bucket, o.Key, o.ETag)
	}
	return list, nil
}

// ListBucketVersions does the same for a list of versions.
func (s *server) ListBucketVersions(bucket string, prefix *gofakes3.Prefix,
	page *gofakes3.ListBucketVersionsPage) (*gofakes3.ListBucketVersionsResult, error) {
	list, err := s.Backend.ListBucketVersions(bucket, prefix, page)
	if err != nil {
		return nil, err
	}
	for _, item := range list.Versions {
		if v, ok := item.(*gofakes3.Version); ok {
			v.ETag = s.etagOf(bucket, v.Key, v.ETag)
		}
	}
	return list, nil
}

// Multipart uploads.

// smallestPart is the size that all parts but the last must have.
const smallestPart = 5 << 20

func (s *server) serveUpload(w *httptest.ResponseRecorder, r *request) *refusal {
	id := r.query.Get("uploadId")
	if r.Method == http.MethodPost {
		if refused := s.checkCompletion(r, s.parts[id]); refused != nil {
			return refused
		}
	}
	s.fake.ServeHTTP(w, r.Request)
	if w.Code >= http.StatusMultipleChoices {
		return nil
	}
	switch r.Method {
	case http.MethodPut:
		number, _ := strconv.Atoi(r.query.Get("partNumber")) // gofakes3 has accepted it
		if s.parts[id] == nil {
			s.parts[id] = make(map[int][]byte)
		}
		s.parts[id][number] = r.body
	case http.MethodPost:
		var result struct{ ETag string }
		_ = xml.Unmarshal(w.Body.Bytes(), &result)
		s.etags[s.current(r)] = result.ETag
		delete(s.parts, id)
	case http.MethodDelete:
		delete(s.parts, id)
	}
	return nil
}

// checkCompletion checks a CompleteMultipartUpload against the parts that have been uploaded.
func (s *server) checkCompletion(r *request, uploaded map[int][]byte) *refusal {
	var asked struct {
		Part []struct {
			PartNumber int
			Others     []struct { // such as ChecksumCRC32
				XMLName xml.Name
				Value   string `xml:",chardata"`
			} `xml:",any"`
		}
	}
	if xml.Unmarshal(r.body, &asked) != nil || len(asked.Part) == 0 {
		return badRequest("MalformedXML")
	}
	var parts [][]byte
	for i, part := range asked.Part {
		data, ok := uploaded[part.PartNumber]
		switch {
		case !ok: // gofakes3 says whether the part or the upload is missing
			return nil
		case i > 0 && part.PartNumber <= asked.Part[i-1].PartNumber:
			return badRequest("InvalidPartOrder")
		case i > 0 && len(parts[i-1]) < smallestPart:
			return badRequest("EntityTooSmall")
		}
		for _, field := range part.Others {
			header := strings.Replace(field.XMLName.Local, "Checksum", "x-amz-checksum-", 1)
			if isWrong(header, field.Value, data) {
				return badRequest("InvalidPart")
			}
		}
		parts = append(parts, data)
	}

	// The checksum of the whole is one of the contents, or one of the checksums of the parts.
	for header := range r.Header {
		given, _, _ := strings.Cut(r.Header.Get(header), "-")
		var sums [][]byte
		for _, data := range parts {
			sums = append(sums, checksum(header, data))
		}
		if isWrong(header, given, parts...) && isWrong(header, given, sums...) {
			return badRequest("BadDigest")
		}
	}
	return checkWrite(r.take("If-Match"), r.take("If-None-Match"), s.find(r.bucket, r.key, ""))
}

// Checksums.

// checkBody compares a body with the checksums in its headers. Content-MD5 and trailers are left to gofakes3.
func checkBody(r *request) *refusal {
	signed := r.Header.Get("X-Amz-Content-Sha256")
	if len(signed) == 2*sha256.Size && signed != fmt.Sprintf("%x", sha256.Sum256(r.body)) {
		return badRequest("XAmzContentSHA256Mismatch")
	}
	if r.Method == http.MethodPost && r.query.Has("uploadId") { // its checksums are those of the object
		return nil
	}
	for header := range r.Header {
		if isWrong(header, r.Header.Get(header), r.body) {
			return badRequest("BadDigest")
		}
	}
	return nil
}

// isWrong reports whether a header names a checksum, and the value is not that of the data.
func isWrong(header, value string, data ...[]byte) bool {
	sum := checksum(header, data...)
	return sum != nil && value != base64.StdEncoding.EncodeToString(sum)
}

// checksum returns the one that a header such as x-amz-checksum-crc32 names, or nil for another header.
func checksum(header string, data ...[]byte) []byte {
	h := gofakes3.NewChecksumHash(header)
	if h == nil {
		return nil
	}
	for _, piece := range data {
		h.Write(piece)
	}
	return h.Sum(nil)
}
