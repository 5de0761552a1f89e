package choice

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

func TestSeedAnswersInRange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		topic := NewTopic(rapid.String().Draw(t, "domain"), rapid.String().Draw(t, "subject"))
		n := rapid.Uint64().Draw(t, "n")
		answer := Seed(rapid.Uint64().Draw(t, "seed")).Choose(&topic, rapid.Uint64().Draw(t, "index"), n)
		if n == 0 && answer != 0 || n > 0 && answer >= n {
			t.Fatalf("got %d, want a number in [0, %d)", answer, n)
		}
	})
}

func TestSeedAnswersAreUniform(t *testing.T) {
	const draws, buckets = 100_000, 10
	for seed := range Seed(20) {
		topic := NewTopic("network loss", "1->3 AppendEntries")
		var counts [buckets]int
		for i := range uint64(draws) {
			counts[seed.Choose(&topic, i, buckets)]++
		}
		for bucket, count := range counts {
			if count < draws/buckets*95/100 || count > draws/buckets*105/100 {
				t.Errorf("seed %d: %[3]d of %[4]d answers are %[2]d, want about a tenth", seed, bucket, count, draws)
			}
		}
	}
}

// With 10 possible answers, two independent sequences agree on about a tenth.
func TestAnswersToSimilarKeysAreIndependent(t *testing.T) {
	const draws = 20_000
	a, b := NewTopic("network loss", "1->2"), NewTopic("network loss", "1->3")
	agree := func(name string, f func(i uint64) (uint64, uint64)) {
		same := 0
		for i := range uint64(draws) {
			if x, y := f(i); x == y {
				same++
			}
		}
		if same < draws*8/100 || same > draws*12/100 {
			t.Errorf("%s: %d of %d answers agree, want about a tenth", name, same, draws)
		}
	}
	agree("seeds", func(i uint64) (uint64, uint64) { return Seed(i).Choose(&a, 7, 10), Seed(i+1).Choose(&a, 7, 10) })
	agree("indices", func(i uint64) (uint64, uint64) { return Seed(7).Choose(&a, i, 10), Seed(7).Choose(&a, i+1, 10) })
	agree("subjects", func(i uint64) (uint64, uint64) { return Seed(7).Choose(&a, i, 10), Seed(7).Choose(&b, i, 10) })
	agree("seed and index", func(i uint64) (uint64, uint64) { return Seed(i).Choose(&a, i+1, 10), Seed(i+1).Choose(&a, i, 10) })
}

func TestSeedAnswersNeverChange(t *testing.T) {
	topic := NewTopic("network loss", "1->3 AppendEntries")
	var got []uint64
	for i := range uint64(5) {
		got = append(got, Seed(42).Choose(&topic, i, 1000))
	}
	want := []uint64{279, 604, 24, 159, 791}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("all published seeds are no longer valid (-want +got):\n%s", diff)
	}
}

func TestNothingOccursWithZero(t *testing.T) {
	s := NewStream(Zero{}, "network loss", "1->2")
	for rate := Rate(0); rate < Always; rate += 997 {
		if s.Occurs(rate) {
			t.Fatalf("an event with rate %v occurred", rate)
		}
	}
}

func TestEventsOccurAtTheirRate(t *testing.T) {
	for _, rate := range []Rate{Never, Percent, 30 * Percent, Always} {
		s := NewStream(Seed(3), "network loss", "1->2")
		const draws = 100_000
		occurred := 0
		for range draws {
			if s.Occurs(rate) {
				occurred++
			}
		}
		want := int(draws * int64(rate) / int64(Always))
		if off := occurred - want; off < -draws/100 || off > draws/100 || (rate == Never && occurred > 0) || (rate == Always && occurred < draws) {
			t.Errorf("rate %v: %d of %d events occurred", rate, occurred, draws)
		}
	}
}

func TestBetweenReturnsDurationsInRange(t *testing.T) {
	s := NewStream(Seed(1), "rand", "node 1")
	for range 1000 {
		if d := s.Between(150*time.Millisecond, 300*time.Millisecond); d < 150*time.Millisecond || d > 300*time.Millisecond {
			t.Fatalf("got %v, want 150ms to 300ms", d)
		}
	}
	if d := s.Between(time.Second, time.Millisecond); d != time.Second {
		t.Errorf("from 1s to 1ms: got %v, want 1s", d)
	}
}

func TestParseRateReadsWhatStringReturns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rate := Rate(rapid.IntRange(0, int(Always)).Draw(t, "rate"))
		if got, err := parseRate(rate.String()); err != nil || got != rate {
			t.Fatalf("%v was parsed as %v, %v", rate, got, err)
		}
	})
}

func FuzzParseRate(f *testing.F) {
	for _, text := range []string{"2.5%", "0%", "100%", "101%", "", "%", ".%", "5.%", ".5%", "-1%", "00000000001%", "1.00001%", "1e3%"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		rate, err := parseRate(text)
		if err != nil {
			return
		}
		if rate < Never || rate > Always || !strings.ContainsAny(text, "0123456789") {
			t.Fatalf("%q was parsed as %v", text, rate)
		}
		if again, err := parseRate(rate.String()); err != nil || again != rate {
			t.Fatalf("%q was parsed as %v, and that as %v, %v", text, rate, again, err)
		}
	})
}

// BenchmarkChoose measures a choice. BenchmarkChooseFloor measures the hash
// alone.
func BenchmarkChoose(b *testing.B) {
	var source Source = Seed(1)
	topic := NewTopic("network loss", "1->2")
	var index, sum uint64
	for b.Loop() {
		index++
		sum += source.Choose(&topic, index, 1000)
	}
	benchmarkSink = sum
}

func BenchmarkChooseFloor(b *testing.B) {
	var index, sum uint64
	for b.Loop() {
		index++
		sum += mix(42, index)
	}
	benchmarkSink = sum
}

var benchmarkSink uint64
