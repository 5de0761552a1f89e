package partition

import (
	"cmp"
	"crypto/md5"
	"encoding/hex"
	"fmt"
	"slices"

	"seedbed.example/sim"
)

// An Assignment decides which server should own which keys.
//
//seedbed:simulated
type Assignment interface {
	// Position returns where a key is among all keys. Shards are intervals of positions.
	Position(key string) string
	// assign returns the shards as they should be if there are these servers. Now is what
	// they are.
	assign(servers []sim.NodeID, now Shards) Shards
}

// hash returns the position of a text for assignments that hash keys: the first 16 bits
// of its MD5 hash, which Dynamo uses too.
func hash(text string) string {
	sum := md5.Sum([]byte(text))
	return hex.EncodeToString(sum[:2])
}

// A Ring is consistent hashing (Karger et al., STOC 1997; Dynamo, section 4.2). The
// hashes form a ring. Each server has several points on it, its virtual nodes, and owns
// the keys between each of them and the point before. A new server takes keys only for
// itself, and each other server keeps the rest of its own.
type Ring struct {
	Virtual int // nodes of each server
}

// Position implements [Assignment].
func (Ring) Position(key string) string { return hash(key) }

// assign implements [Assignment].
func (r Ring) assign(servers []sim.NodeID, _ Shards) Shards {
	points := make(Shards, 0, len(servers)*r.Virtual)
	for _, id := range servers {
		for i := range r.Virtual {
			points = append(points, Shard{hash(fmt.Sprintf("server %v, node %d", id, i+1)), id})
		}
	}
	slices.SortFunc(points, func(a, b Shard) int { return cmp.Or(cmp.Compare(a.Begin, b.Begin), cmp.Compare(a.Owner, b.Owner)) })
	points = slices.CompactFunc(points, func(a, b Shard) bool { return a.Begin == b.Begin })
	// The ring is cut at position "": the first point also owns what is after the last one.
	shards := Shards{{"", points[0].Owner}}
	for i, point := range points {
		shards = append(shards, Shard{point.Begin, points[(i+1)%len(points)].Owner})
	}
	return shards
}

// Ranges keep the keys in order (Bigtable, OSDI 2006, section 5). A range that has become
// too large is split, and the ranges are spread over the servers.
type Ranges struct{}

// Position implements [Assignment].
func (Ranges) Position(key string) string { return key }

// assign implements [Assignment]. It moves as few ranges as possible until each server
// has the same number, or one more.
func (Ranges) assign(servers []sim.NodeID, now Shards) Shards {
	shards, owned := slices.Clone(now), make(map[sim.NodeID]int)
	for _, one := range shards {
		owned[one.Owner]++
	}
	move := func(i int, to sim.NodeID) {
		owned[shards[i].Owner]--
		owned[to]++
		shards[i].Owner = to
	}
	fewer := func(a, b sim.NodeID) int { return cmp.Compare(owned[a], owned[b]) }
	for i, one := range shards {
		if !slices.Contains(servers, one.Owner) {
			move(i, slices.MinFunc(servers, fewer))
		}
	}
	for {
		from, to := slices.MaxFunc(servers, fewer), slices.MinFunc(servers, fewer)
		if owned[from] <= owned[to]+1 {
			return shards
		}
		move(slices.IndexFunc(shards, func(one Shard) bool { return one.Owner == from }), to)
	}
}

// Modulo is the hash of a key modulo the number of servers, and a bad example: another
// number of servers gives nearly every key another owner. The hash has one of Slots values.
type Modulo struct {
	Slots int
}

// Position implements [Assignment].
func (Modulo) Position(key string) string { return hash(key) }

// assign implements [Assignment].
func (m Modulo) assign(servers []sim.NodeID, _ Shards) Shards {
	shards := make(Shards, m.Slots)
	for slot := range shards {
		shards[slot] = Shard{fmt.Sprintf("%04x", slot<<16/m.Slots), servers[slot%len(servers)]}
	}
	shards[0].Begin = ""
	return shards
}
