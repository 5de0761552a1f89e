// This library is preloaded into PostgreSQL. It makes the backends take turns with the test: one runs until it would
// block, then says why in shared memory and waits for its next turn. Its clocks, timers, signals, process ID and random
// numbers come from there too. The background processes of the server run freely, with only the wall clock replaced.
//
// The parts are compiled as one file, so that only the functions that replace those of libc are visible.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <linux/futex.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

// REAL is the function of libc that one of this library hides.
#define REAL(f) ({ static __typeof__(f) *real; real ? real : (real = dlsym(RTLD_NEXT, #f)); })

// REPLACES gives a function the name of one of libc, but only for the linker. It is for those whose parameters have other
// types in each libc, so that no definition in C would fit all headers.
#define REPLACES(f) __asm__(#f)

#include "postgres.h"
#include "page.h"

#include "process.c"
#include "random.c"
#include "watch.c"
#include "turns.c"
#include "clock.c"
#include "commands.c"
#include "standby.c"
#include "hooks.c"
#include "outside.c"
#include "waits.c"

__attribute__((constructor)) static void attach(void) {
	const char *path = getenv("SEEDBED_INTERNAL_PAGE");
	struct stat file;
	int fd = path ? open(path, O_RDWR) : -1;
	if (fd < 0 || fstat(fd, &file) < 0 ||
		(page = mmap(NULL, file.st_size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0)) == MAP_FAILED) {
		perror("the memory that is shared with the test");
		_exit(1);
	}
	close(fd);
	postmaster = syscall(SYS_getpid);
	if (!&fmgr_nbuiltins) return; // the programs that the server starts get this library too
	wrap_functions();
	keep_inside();
}

// PostgreSQL has released all locks when it calls exit.
__attribute__((destructor)) static void leave(void) {
	if (me) end_turn(ENDED);
}
