package main

import (
	"maps"
	"slices"
	"time"
)

// A set is replicated through the first node, so each element takes two hops. Elements are sent in batches, again and
// again until they are acknowledged.
type set struct {
	*node
	elements map[int]bool
	unsent   map[string]chan int
}

func newSet(n *node) *set {
	s := &set{n, map[int]bool{}, map[string]chan int{}}
	n.handle("gossip", func(m *message) fields { return s.add(m.Src, m.Body.Values...) })
	return s
}

func broadcast(n *node) {
	s := newSet(n)
	n.handle("topology", func(*message) fields { return fields{} })
	n.handle("broadcast", func(m *message) fields { return s.add(m.Src, m.Body.Message) })
	n.handle("read", func(*message) fields { return fields{"messages": s.read()} })
}

func growOnlySet(n *node) {
	s := newSet(n)
	n.handle("add", func(m *message) fields { return s.add(m.Src, m.Body.Element) })
	n.handle("read", func(*message) fields { return fields{"value": s.read()} })
}

func (s *set) read() []int {
	s.Lock()
	defer s.Unlock()
	all := slices.Sorted(maps.Keys(s.elements))
	if bug == "invents" {
		all = append(all, -1)
	}
	return all
}

func (s *set) add(from string, elements ...int) fields {
	s.Lock()
	defer s.Unlock()
	neighbors := s.all[:1]
	if s.id == s.all[0] {
		neighbors = s.others()
	}
	for _, element := range elements {
		for _, to := range neighbors {
			if !s.elements[element] && to != from {
				s.queue(to) <- element
			}
		}
		s.elements[element] = true
	}
	return fields{}
}

// queue returns the elements that wait for the next batch to a node.
func (s *set) queue(to string) chan int {
	if s.unsent[to] == nil {
		s.unsent[to] = make(chan int, 1000)
		go s.forward(to, s.unsent[to])
	}
	return s.unsent[to]
}

func (s *set) forward(to string, queue chan int) {
	for first := range queue {
		time.Sleep(100 * time.Millisecond)
		batch := []int{first}
		for len(queue) > 0 {
			batch = append(batch, <-queue)
		}
		go func() {
			for {
				if _, ok := s.call(to, fields{"type": "gossip", "values": batch}); ok || bug == "no-retry" {
					return
				}
			}
		}()
	}
}
