package explain

import "strings"

// addSettings adds the settings that the run has chosen. If there are any, they are the first line.
func (x *explainer) addSettings() {
	trace := x.result.World.Trace()
	if trace == nil {
		return
	}
	var changed, defaults, parts []string
	for _, s := range trace.Settings {
		if s.Value == s.Default {
			defaults = append(defaults, s.Name+"="+s.Value)
		} else {
			changed = append(changed, s.Name+"="+s.Value)
		}
	}
	if changed != nil {
		parts = append(parts, "settings: "+strings.Join(changed, ", "))
	}
	if defaults != nil {
		parts = append(parts, "default settings: "+strings.Join(defaults, ", "))
	}
	if parts != nil {
		x.add(0, 0, strings.Join(parts, "\n"))
	}
}
