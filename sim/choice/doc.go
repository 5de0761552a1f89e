// Package choice is a simulation's only source of randomness.
//
// Is this message lost? How long is it delayed? Which sectors of this write are
// torn? How long is this election timeout? Each such decision is a choice with
// a key of three parts: a domain, a subject and an index. For example,
// ("network loss", "1->3 AppendEntries", 17) decides whether the 18th
// AppendEntries message from node 1 to node 3 is lost.
//
// A [Source] answers choices. [Seed] answers them at random, and other packages
// from a list of recorded answers, from fuzzing input or to try
// all possibilities. A run depends on nothing but its choices, so this is all
// that is needed to repeat, shrink and vary it.
//
// Two rules hold for all choices:
//
//   - The answer 0 is benign: no loss, the lowest latency, no fault, the first
//     alternative. The source [Calm] gives these answers. The random numbers that
//     the code under test draws for itself are an exception, and have no benign
//     answer: see [Topic.Own].
//   - An answer depends only on the key, not on which choices were made before. So
//     changing one answer does not change the others.
//
// If all decisions came from one stream of random numbers instead, removing one
// fault would change the rest of the run, and a failure could not be shrunk.
// Messages are counted for each link and type, because such a count changes
// less often than one over the whole run.
//
// All answers are integers, because floating-point results may differ between
// architectures, and a seed must give the same run on all of them.
package choice
