package history

// A shared has recent texts, inputs and outputs, so that equal ones take memory once. Most reads
// repeat an earlier call, and return what was written shortly before. Its tables have a fixed
// size, because a history may as well have a million different values.
type shared struct {
	texts   [sharedSize]string
	inputs  [sharedSize]any
	outputs [sharedSize]any
}

const (
	sharedSize   = 1 << 12
	sharedLength = 40 // longer texts rarely repeat
)

// mix adds the end of a text to an FNV-1a hash.
func mix[T string | []byte](hash uint32, text T) uint32 {
	for i := max(0, len(text)-sharedLength); i < len(text); i++ {
		hash = (hash ^ uint32(text[i])) * 16777619
	}
	return hash ^ hash>>15
}

func (s *shared) text(text []byte) string {
	if len(text) < 2 || len(text) > sharedLength {
		return string(text)
	}
	known := &s.texts[mix(1, text)%sharedSize]
	if *known != string(text) {
		*known = string(text)
	}
	return *known
}

func (s *shared) input(in *Input) any {
	hash := mix(mix(uint32(in.F)<<8+uint32(in.Amount), in.Key), in.Value)
	hash = mix(mix(mix(hash, in.Old), in.From), in.To)
	known := &s.inputs[hash%sharedSize]
	if earlier, ok := (*known).(Input); !ok || earlier != *in {
		*known = *in
	}
	return *known
}

func (s *shared) output(out Output) any {
	var hash uint32
	if out.Found || out.Applied {
		hash = 1
	}
	known := &s.outputs[mix(hash, out.Value)%sharedSize]
	if earlier, ok := (*known).(Output); !ok || earlier != out {
		*known = out
	}
	return *known
}
