package delivery

import (
	"fmt"
	"strconv"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// A Record is a record to be written to a partition of a topic.
type Record struct {
	Partition int
	Text      string
}

// Messages of producers.
type (
	// Produce asks the broker to store a record.
	Produce struct {
		Producer uint64 // its id
		Sequence uint64 // counts the records of a producer, from 1
		Topic    string
		Record
	}
	// Stored answers a [Produce]: the broker has all records of the producer up to this one.
	Stored struct{ Sequence uint64 }
)

// Messages of consumers.
type (
	// Poll asks for records that the group has not processed. It also shows that the consumer
	// is alive.
	Poll struct {
		Group, Topic string
		Generation   uint64 // 0 to join the group
	}
	// Batch is an answer to a [Poll].
	Batch struct {
		Partition int
		Offset    int // of the first record
		Records   []string
	}
	// Commit says that a group has processed all records of a partition before an offset.
	Commit struct {
		Group      string
		Generation uint64
		Partition  int
		Offset     int
		Results    []string // to add to the partition in the same transaction; see [EffectivelyOnce]
	}
	// Committed is the answer to a [Commit].
	Committed struct{}
	// Refused is the answer to a [Commit] of an old generation.
	Refused struct{}
	// Rebalanced is the answer to a [Poll] of a consumer that does not know the newest generation
	// of its group.
	Rebalanced struct {
		Generation uint64
		Partitions []int // those of the consumer
	}
)

// The strings are shown in traces.

func (r Record) String() string {
	return fmt.Sprintf("record %s for partition %d", r.Text, r.Partition)
}
func (m *Produce) String() string { return fmt.Sprintf("%v, number %d", m.Record, m.Sequence) }
func (m *Stored) String() string  { return fmt.Sprintf("all records up to number %d", m.Sequence) }

func (m *Poll) String() string {
	if m.Generation == 0 {
		return "joins the group " + m.Group
	}
	return fmt.Sprintf("%s for %s, generation %d", m.Topic, m.Group, m.Generation)
}

func (m *Batch) String() string {
	return fmt.Sprintf("%s at offset %d of partition %d", describeRecords(m.Records), m.Offset, m.Partition)
}

func (m *Commit) String() string {
	text := fmt.Sprintf("offset %d of partition %d, generation %d", m.Offset, m.Partition, m.Generation)
	if len(m.Results) > 0 {
		text += ", " + prose.Count(len(m.Results), "result")
	}
	return text
}

func (m *Rebalanced) String() string {
	return fmt.Sprintf("%v in generation %d", partitionList(m.Partitions), m.Generation)
}

func (*Committed) String() string { return "the offset is stored" }
func (*Refused) String() string   { return "the generation is old" }

// describeRecords returns a text such as "records 1.1 and 1.2".
func describeRecords(texts []string) string {
	if len(texts) == 1 {
		return "record " + texts[0]
	}
	return "records " + sketch.And(texts)
}

// A partitionList has the numbers of partitions.
type partitionList []int

// String returns a text such as "partitions 0 and 2".
func (l partitionList) String() string {
	numbers := make([]string, len(l))
	for i, number := range l {
		numbers[i] = strconv.Itoa(number)
	}
	switch len(l) {
	case 0:
		return "no partition"
	case 1:
		return "partition " + numbers[0]
	default:
		return "partitions " + sketch.And(numbers)
	}
}
