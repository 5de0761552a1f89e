// Package portable prints digests of what must be the same on amd64 and arm64.
package portable

import (
	"bytes"
	"compress/gzip"
	"crypto/ecdsa"
	"crypto/elliptic"
	cryptorand "crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"hash/maphash"
	"io"
	"maps"
	"math"
	"math/rand/v2"
	"net"
	_ "net/http" // its initialization, and that of its imports, must draw the same numbers
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
)

var initialized = order(func(i int) int { return i })

func TestPrint(t *testing.T) {
	show("initialization", initialized)
	for _, part := range []func(*testing.T){showMaps, showFloats, showEncodings} {
		synctest.Test(t, part)
	}
}

func show(name string, values ...any) {
	fmt.Printf("digest of %s: %.8x\n", name, sha256.Sum256(fmt.Append(nil, values...)))
}

// order returns that of a map that has grown and lost keys.
func order[K comparable](key func(int) K) []int {
	m := make(map[K]int)
	for i := range 3000 {
		m[key(i)] = i
		if i%3 == 0 {
			delete(m, key(i/2))
		}
	}
	return slices.Collect(maps.Values(m))
}

func showMaps(*testing.T) {
	type pair struct {
		number int8
		text   string
	}
	text := fmt.Sprint(rand.Perm(20000))
	show("uint8", order(func(i int) uint8 { return uint8(i) }))
	show("int16", order(func(i int) int16 { return int16(-i) }))
	show("int32", order(func(i int) int32 { return int32(-i) }))
	show("int64", order(func(i int) int64 { return int64(-i) << 30 }))
	show("float64", order(func(i int) float64 { return float64(i) / 7 }))
	show("array", order(func(i int) [5]int { return [5]int{4: i} }))
	show("struct", order(func(i int) pair { return pair{int8(i), text[i : i+9]} }))
	show("interface", order(func(i int) any { return []any{i, int32(i), text[:i]}[i%3] }))
	show("pointer", order(func(i int) *int { return &i }))
	show("type", order(func(i int) reflect.Type { return reflect.ArrayOf(i%50, reflect.TypeFor[int]()) }))

	seed := maphash.MakeSeed()
	hashes := []uint64{maphash.Comparable(seed, text)} // its length has more than 16 bits
	for length := range 600 {
		part := text[length : 2*length]
		hashes = append(hashes, maphash.Comparable(seed, part), maphash.String(seed, part))
	}
	show("maphash", hashes)

	var concurrent sync.Map
	for i := range 100 {
		concurrent.Store(i, nil)
	}
	var keys []any
	for key := range concurrent.Range {
		keys = append(keys, key)
	}
	show("sync.Map", keys)
}

func showFloats(*testing.T) {
	inputs := []float64{0, 1, math.Sqrt2, 709.4, 709.7, -709, -744, -745.1, -746, 1e300, -1e300, math.Inf(1), math.Inf(-1), math.NaN()}
	for range 5000 {
		inputs = append(inputs, math.Ldexp(rand.NormFloat64(), rand.N(20)-10), rand.ExpFloat64())
	}
	functions := map[string]func(float64) float64{
		"Exp": math.Exp, "Exp2": math.Exp2, "Expm1": math.Expm1, "Log": math.Log, "Log2": math.Log2, "Log10": math.Log10,
		"Sin": math.Sin, "Atan": math.Atan, "Tanh": math.Tanh, "Erf": math.Erf, "Cbrt": math.Cbrt, "Round": math.Round,
		"Pow":   func(x float64) float64 { return math.Pow(1.6, x) },
		"Hypot": func(x float64) float64 { return math.Hypot(x, 3) },
		"x*y+z": func(x float64) float64 { return x*1.1 + 0.3 },
	}
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		var results []float64
		for _, x := range inputs {
			results = append(results, functions[name](x))
		}
		show(name, results)
	}
}

func showEncodings(t *testing.T) {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	var compressed bytes.Buffer
	compressor := gzip.NewWriter(&compressed)
	io.WriteString(compressor, strings.Repeat(fmt.Sprint(rand.Perm(2000)), 9))
	check(compressor.Close())
	show("gzip", compressed.Bytes())

	curveKey, err := ecdsa.GenerateKey(elliptic.P256(), cryptorand.Reader)
	check(err)
	signature, err := ecdsa.SignASN1(cryptorand.Reader, curveKey, make([]byte, 32))
	check(err)
	show("ECDSA", signature)

	primeKey, err := rsa.GenerateKey(cryptorand.Reader, 1024)
	check(err)
	show("RSA", primeKey.N)

	client, server := net.Pipe()
	defer server.Close()
	go tls.Client(client, &tls.Config{ServerName: "server"}).Handshake()
	hello := make([]byte, 1<<14)
	_, err = server.Read(hello)
	check(err)
	show("TLS", hello)
}
