package maelstrom

// topology returns the neighbors of each node.
func topology(name string, nodes []string) map[string][]string {
	side := 1
	for side*side < len(nodes) {
		side++
	}
	all := make(map[string][]string)
	for i, node := range nodes {
		all[node] = []string{}
		for _, j := range neighbors(name, i, len(nodes), side) {
			if 0 <= j && j < len(nodes) && j != i {
				all[node] = append(all[node], nodes[j])
			}
		}
	}
	return all
}

// neighbors returns the indexes of the neighbors of node i, in Maelstrom's order. Some may not exist.
func neighbors(name string, i, n, side int) (all []int) {
	switch name {
	case "line":
		return []int{i - 1, i + 1}
	case "grid":
		all = []int{i + side, i - side}
		if i%side < side-1 {
			all = append(all, i+1)
		}
		if i%side > 0 {
			all = append(all, i-1)
		}
	case "total":
		for j := range n {
			all = append(all, j)
		}
	default:
		branches := map[string]int{"tree": 2, "tree2": 2, "tree3": 3, "tree4": 4}[name]
		all = []int{(i - 1) / branches}
		for j := range branches {
			all = append(all, i*branches+j+1)
		}
	}
	return all
}
