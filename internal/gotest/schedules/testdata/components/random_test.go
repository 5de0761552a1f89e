package components

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	cryptorand "crypto/rand"
	"hash/maphash"
	oldrand "math/rand"
	"math/rand/v2"
	"sync"
	"testing"
)

func TestMathRand(t *testing.T) {
	observe(t, "`math/rand` and `math/rand/v2`", func(add func(...any)) {
		var done sync.WaitGroup
		for i := range 10 {
			done.Go(func() {
				add(i, oldrand.Int(), rand.Uint64(), rand.Perm(10), rand.N(1000))
			})
		}
		done.Wait()
	})
}

func TestMapHash(t *testing.T) {
	observe(t, "`hash/maphash`", func(add func(...any)) {
		seed := maphash.MakeSeed()
		var h maphash.Hash
		h.WriteString("text")
		add(h.Sum64(), maphash.String(seed, "text"), maphash.Comparable(seed, struct {
			name   string
			number float64
		}{"text", 1.5}))
	})
}

func TestMapHashOfPointers(t *testing.T) {
	observe(t, "`hash/maphash` of pointers", func(add func(...any)) {
		add(maphash.Comparable(maphash.MakeSeed(), new(int)))
	})
}

func TestCryptoRand(t *testing.T) {
	observe(t, "`crypto/rand`, keys and signatures", func(add func(...any)) {
		bytes := make([]byte, 1000)
		cryptorand.Read(bytes)
		add(bytes, cryptorand.Text())
		key, err := ecdsa.GenerateKey(elliptic.P256(), cryptorand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		signature, err := ecdsa.SignASN1(cryptorand.Reader, key, bytes[:32])
		add(signature, err)
	})
}
