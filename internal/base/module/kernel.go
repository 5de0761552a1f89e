package module

import "io/fs"

// Kernel has the source files of the simulated Linux and of the packages that it imports, without their tests. It is nil
// unless the program imports the root package of the module, which alone can embed them all.
var Kernel fs.FS
