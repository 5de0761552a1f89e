package doctor

// inNativeProgram corrects the diagnosis if the runs first differ in what a native program does. The simulation decides
// its addresses, its clocks and the order of its threads, so few causes are left.
func inNativeProgram(found diagnosis, d *Difference, r *recording) diagnosis {
	if d == nil || len(d.First) == 0 || found.sure && found.cause != Address {
		return found
	}
	name := r.programs()[d.First[0].Node]
	if !r.natives[name] {
		return found
	}
	return diagnosis{Processor, false, "The first difference is in what the native program of " + name + " does."}
}
