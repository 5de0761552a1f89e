package versions

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
)

// translate is for [engine.World.TranslateWith]. It waits for the delivery, since the receiver may get another version until then.
func (t *table) translate(p *engine.Packet) (m engine.Message, readable bool) {
	sender, receiver := t.server(p.From), t.server(p.To)
	writers, readers := sender.nodes, receiver.nodes
	from, to := p.Version, t.Actor(p.To).Version
	switch {
	case len(writers) == 0 && len(readers) == 0:
		return p.Message, true
	case len(writers) == 0: // a client, which shows by its messages with which version it was built
		sender.age = ageOf(p.Message, readers)
		writers, from = readers, len(readers)-1-sender.age
	case len(readers) == 0:
		readers, to = writers, max(len(writers)-1-receiver.age, 0)
	}
	if from == to {
		return p.Message, true
	}

	m, err := transcode(p.Message, &writers[from], &readers[to])
	switch {
	case errors.Is(err, errNeedsCodec): // which says nothing about the code
		t.Violate(checkname.Unsupported, "needs a codec", "%s (version %d) sends %s to %s (version %d), and %v",
			t.Name(p.From), from, p.Kind.Full, t.Name(p.To), to, err)
	case err != nil:
		t.Violate(checkname.Versions, p.Kind.Name, "%s (version %d) can't read %s from %s (version %d): %v",
			t.Name(p.To), to, p.Kind.Full, t.Name(p.From), from, err)
	case m == nil:
		t.Actor(p.To).Log("ignores that message, since version %d decodes it as nil", to)
	case writers[from].Encode == nil: // what a codec leaves out is its own decision
		for _, field := range t.fields.dropped(p.Message, m) {
			t.dropped[field]++
		}
	}
	return m, err == nil && m != nil
}

// ageOf returns by how many versions the newest one that lists the type of a message is behind. It is 0 if none does.
func ageOf(m engine.Message, versions []Version) int {
	for i, v := range slices.Backward(versions) {
		if v.lists(m) {
			return len(versions) - 1 - i
		}
	}
	return 0
}

func (v *Version) lists(m engine.Message) bool {
	return slices.ContainsFunc(v.Messages, func(sample engine.Message) bool { return reflect.TypeOf(sample) == reflect.TypeOf(m) })
}

// transcode returns what one version reads if another one writes a message.
func transcode(m engine.Message, writer, reader *Version) (engine.Message, error) {
	if (writer.Encode == nil) != (reader.Decode == nil) {
		return nil, errors.New("only one of the two has a codec: want Version.Encode and Version.Decode in both")
	}
	if writer.Encode != nil {
		data, err := writer.Encode(m)
		if err != nil {
			return nil, fmt.Errorf("encoding: %w", err)
		}
		return reader.Decode(data)
	}
	if reader.lists(m) {
		return m, nil
	}

	name := engine.TypeName(m)
	i := slices.IndexFunc(reader.Messages, func(sample engine.Message) bool { return engine.TypeName(sample) == name })
	if i < 0 {
		return nil, fmt.Errorf("its Version.Messages has no type named %s. If that version ignores unknown messages, add %T there", name, m)
	}
	return convertByJSON(m, reflect.TypeOf(reader.Messages[i]))
}
