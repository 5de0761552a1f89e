package host

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/engine"
)

// Version is sim.Version, which has its documentation.
type Version struct {
	New      func() engine.Node
	Messages []engine.Message
	Encode   func(engine.Message) ([]byte, error)
	Decode   func([]byte) (engine.Message, error)
}

// AddVersions gives versions to a server that has just been added as a state machine.
func (w *Host) AddVersions(id engine.NodeID, versions []Version) {
	a := w.actor(id)
	a.nodes = versions
	a.NewNode = func() engine.Node {
		a.Version = a.version
		w.facts().Add(w.Cause(), newVersion(a.version))
		return w.NewNode(id, a.version)
	}
	w.Translate = w.translate
}

// HasNodeVersions reports whether a server is a state machine with versions.
func (w *Host) HasNodeVersions(id engine.NodeID) bool { return len(w.actor(id).nodes) > 0 }

// NewNode returns a node of a server, without any effect on the run. The version does not matter if the server has none.
func (w *Host) NewNode(id engine.NodeID, version int) engine.Node {
	a := w.actor(id)
	if len(a.nodes) == 0 {
		return a.NewNode()
	}
	return a.nodes[version].New()
}

// translate is [engine.World.Translate]. It waits for the delivery, since the receiver may get another version until then.
func (w *Host) translate(p *engine.Packet) (m engine.Message, readable bool) {
	sender, receiver := w.actor(p.From), w.actor(p.To)
	writers, readers := sender.nodes, receiver.nodes
	from, to := p.Version, receiver.Version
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
		w.Violate(string(reason.Unsupported), "needs a codec", "%s (version %d) sends %s to %s (version %d), and %v",
			sender.Name, from, p.Kind.Full, receiver.Name, to, err)
	case err != nil:
		w.Violate("versions", p.Kind.Name, "%s (version %d) can't read %s from %s (version %d): %v",
			receiver.Name, to, p.Kind.Full, sender.Name, from, err)
	case m == nil:
		receiver.Log("ignores that message, since version %d decodes it as nil", to)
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
