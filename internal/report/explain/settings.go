package explain

import "strings"

// settingLines has the settings that the run has chosen. If there are any, they are the first line.
func (fr *frame) settingLines() []*faultLine {
	trace := fr.result.World.Trace()
	if trace == nil || len(trace.Settings) == 0 {
		return nil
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
	return []*faultLine{{Line: Line{Text: strings.Join(parts, "\n")}}}
}
