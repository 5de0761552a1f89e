package components

import (
	"sync"
	"testing"
)

func TestChannels(t *testing.T) {
	observe(t, "channels with several producers and consumers", func(add func(...any)) {
		for _, size := range []int{0, 3} {
			values := make(chan int, size)
			var producers, consumers sync.WaitGroup
			for i := range 8 {
				producers.Go(func() {
					for j := range 20 {
						values <- 100*i + j
					}
				})
			}
			for i := range 4 {
				consumers.Go(func() {
					for v := range values {
						add(i, v)
					}
				})
			}
			producers.Wait()
			close(values)
			consumers.Wait()
		}
	})
}

func TestSelect(t *testing.T) {
	observe(t, "`select` with several ready cases", func(add func(...any)) {
		var channels [4]chan int
		for i := range channels {
			channels[i] = make(chan int, 50)
			for j := range 50 {
				channels[i] <- j
			}
		}
		for range 150 {
			select {
			case v := <-channels[0]:
				add(0, v)
			case v := <-channels[1]:
				add(1, v)
			case v := <-channels[2]:
				add(2, v)
			case v := <-channels[3]:
				add(3, v)
			}
		}
	})
}
