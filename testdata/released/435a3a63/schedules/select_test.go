package counter

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAnswerComesBeforeTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		answer, timeout := make(chan int, 1), make(chan int, 1)
		go func() {
			answer <- 1
			timeout <- 1
		}()
		time.Sleep(time.Second)
		select {
		case <-answer:
		case <-timeout:
			t.Error("timeout, although the answer is there")
		}
	})
}
