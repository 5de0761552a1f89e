// This program prints each way in which its clocks, timeouts and files disagree about the time.

#define _GNU_SOURCE
#include <fcntl.h>
#include <poll.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { SECOND = 1000000000, TIMEOUT = 10000000 };

static long nanoseconds(struct timespec time) { return time.tv_sec * SECOND + time.tv_nsec; }

static long now(clockid_t clock) {
	struct timespec time;
	clock_gettime(clock, &time);
	return nanoseconds(time);
}

// after_readings returns the time after many readings, each of which advances the clock.
static long after_readings(clockid_t clock) {
	for (int i = 0; i < 200; i++) {
		now(clock);
	}
	return now(clock);
}

static void in_order(const char *what, long earlier, long later) {
	if (later < earlier) {
		printf("%s: early by %ld\n", what, earlier - later);
	}
}

#define TIMES_OUT(call)                                         \
	do {                                                        \
		long began = after_readings(CLOCK_MONOTONIC);           \
		call;                                                   \
		in_order(#call, began + TIMEOUT, now(CLOCK_MONOTONIC)); \
	} while (0)

static void test_timeouts(void) {
	const struct timespec timeout = {0, TIMEOUT};
	struct timeval microseconds = {0, TIMEOUT / 1000};
	struct epoll_event event;
	char byte;
	int pair[2];
	socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &microseconds, sizeof microseconds);
	TIMES_OUT(recv(pair[0], &byte, 1, 0));
	TIMES_OUT(poll(NULL, 0, TIMEOUT / 1000000));
	TIMES_OUT(ppoll(NULL, 0, &timeout, NULL));
	TIMES_OUT(select(0, NULL, NULL, NULL, &microseconds));
	TIMES_OUT(pselect(0, NULL, NULL, NULL, &timeout, NULL));
	TIMES_OUT(epoll_wait(epoll_create1(0), &event, 1, TIMEOUT / 1000000));
	TIMES_OUT(nanosleep(&timeout, NULL));
}

static void check_file(const char *what, int file, long before) {
	struct stat status;
	fstat(file, &status);
	in_order(what, before, nanoseconds(status.st_mtim));
	in_order("the clock after a file", nanoseconds(status.st_mtim), now(CLOCK_REALTIME));
}

static void test_files(void) {
	long before = after_readings(CLOCK_REALTIME_COARSE);
	int file = creat("file", 0666);
	check_file("creat", file, before);
	before = after_readings(CLOCK_REALTIME_COARSE);
	dprintf(file, "text");
	check_file("write", file, before);
	fsync(file);
	before = after_readings(CLOCK_REALTIME_COARSE);
	futimens(file, NULL);
	check_file("futimens", file, before);
}

static void test_processes(void) {
	int pair[2];
	long theirs = 0;
	socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	if (fork() == 0) {
		theirs = after_readings(CLOCK_MONOTONIC);
		send(pair[1], &theirs, sizeof theirs, 0);
		_exit(0);
	}
	recv(pair[0], &theirs, sizeof theirs, 0);
	in_order("the clock after that of a fork", theirs, now(CLOCK_MONOTONIC));
	wait(NULL);
}

static void test_uptime(void) {
	struct sysinfo info;
	long before = now(CLOCK_BOOTTIME) / SECOND;
	sysinfo(&info);
	in_order("uptime", before, info.uptime);
}

// The test sets the wall clock back during each of these waits.
static void test_wall_deadlines(void) {
	struct timespec due = {time(NULL) + 3, 0};
	clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &due, NULL);
	in_order("clock_nanosleep", nanoseconds(due), now(CLOCK_REALTIME));

	sem_t never;
	sem_init(&never, 0, 0);
	due.tv_sec += 3;
	sem_timedwait(&never, &due);
	in_order("sem_timedwait", nanoseconds(due), now(CLOCK_REALTIME));

	timer_t timer;
	sigset_t alarm;
	sigemptyset(&alarm);
	sigaddset(&alarm, SIGALRM);
	sigprocmask(SIG_BLOCK, &alarm, NULL);
	timer_create(CLOCK_REALTIME, NULL, &timer);
	due.tv_sec += 3;
	timer_settime(timer, TIMER_ABSTIME, &(struct itimerspec){.it_value = due}, NULL);
	sigwaitinfo(&alarm, NULL);
	in_order("timer_settime", nanoseconds(due), now(CLOCK_REALTIME));
}

int main(void) {
	test_timeouts();
	test_files();
	test_processes();
	test_uptime();
	test_wall_deadlines();
	puts("done");
	return 0;
}
