// The virtual clocks, and sleeping on them.

#include "link.h"

#include <linux/time.h>

// No program starts at the moment of the boot, and some take the time 0 on a monotonic clock for long ago.
static const long UPTIME = 1000L * 1000000000;

static long last_reading;
static long reported_reading; // the last one that the parent knows
static long processor_time_began;

// read_monotonic_clock never returns the same time twice. On a real computer, a reading takes about this long too.
long read_monotonic_clock(void) {
	const long reading_takes = 25;
	last_reading = last_reading < turn.now ? turn.now : last_reading + reading_takes;
	return last_reading;
}

// current_time looks at the clock without advancing it.
static long current_time(void) { return last_reading > turn.now ? last_reading : turn.now; }

// put_clock tells the kernel how far the readings have advanced the clock. It must come before anything of which the
// kernel or another process can take the time.
void put_clock(void) {
	if (last_reading > turn.now && last_reading != reported_reading) {
		put(UP_CLOCK);
		put(last_reading - turn.now);
		reported_reading = last_reading;
	}
}

// advance_clock goes on from a reading that another process may have made.
void advance_clock(long reading) { last_reading = reading > last_reading ? reading : last_reading; }

void restart_processor_time(void) { processor_time_began = current_time(); }

static bool is_wall_clock(int clock) {
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

static bool is_monotonic_clock(int clock) {
	return clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_MONOTONIC_COARSE ||
	       clock == CLOCK_BOOTTIME;
}

// Negative numbers are the processor's clocks of other threads.
static bool is_processor_clock(int clock) {
	return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}

struct __kernel_timespec to_timespec(long nanoseconds) {
	return (struct __kernel_timespec){nanoseconds / SECOND, nanoseconds % SECOND};
}

// to_nanoseconds returns -EINVAL for a time that is not valid.
long to_nanoseconds(const struct __kernel_timespec *time) {
	const long most_seconds = 1L << 32; // longer than any run, and without an overflow
	if (time->tv_sec < 0 || time->tv_nsec < 0 || time->tv_nsec >= SECOND) {
		return -EINVAL;
	}
	long seconds = time->tv_sec < most_seconds ? (long)time->tv_sec : most_seconds;
	return seconds * SECOND + (long)time->tv_nsec;
}

long read_clock(int clock, struct __kernel_timespec *time) {
	long now = read_monotonic_clock();
	if (is_wall_clock(clock)) {
		now += turn.wall;
	} else if (is_processor_clock(clock)) {
		now = (now - processor_time_began) / 100; // as in package linux
	} else if (is_monotonic_clock(clock)) {
		now += UPTIME;
	} else {
		return -EINVAL;
	}
	if (time == NULL) {
		return -EFAULT;
	}
	*time = to_timespec(now);
	return 0;
}

long read_time_of_day(struct __kernel_old_timeval *time, int *zone) {
	long now = read_monotonic_clock() + turn.wall;
	if (time != NULL) {
		time->tv_sec = now / SECOND;
		time->tv_usec = now % SECOND / MICROSECOND;
	}
	if (zone != NULL) {
		zone[0] = 0;
		zone[1] = 0;
	}
	return 0;
}

long read_seconds(long *seconds) {
	long now = (read_monotonic_clock() + turn.wall) / SECOND;
	if (seconds != NULL) {
		*seconds = now;
	}
	return now;
}

// deadline_of returns when a timeout ends on the monotonic clock, which is more than 0, or -EINVAL.
long deadline_of(int clock, bool absolute, const struct __kernel_timespec *time) {
	long due = to_nanoseconds(time);
	if (due < 0 || (!is_wall_clock(clock) && !is_monotonic_clock(clock))) {
		return -EINVAL;
	}
	if (!absolute) {
		due += read_monotonic_clock();
	} else {
		due -= is_wall_clock(clock) ? turn.wall : UPTIME;
	}
	return due > 0 ? due : 1;
}

// wall_deadline_of returns what the wall clock must show before a valid timeout ends, or 0 if that does not matter.
long wall_deadline_of(int clock, bool absolute, const struct __kernel_timespec *time) {
	return absolute && is_wall_clock(clock) ? to_nanoseconds(time) : 0;
}

// postponed returns a later deadline in place of one that has come, if the wall clock was set back or stopped meanwhile.
long postponed(long due, long wall_due) {
	const long least = 10 * MILLISECOND; // or a clock that stands just before the deadline would cause endless turns
	long left = wall_due - (turn.now + turn.wall);
	if (due == 0 || due > turn.now || wall_due == 0 || left <= 0) {
		return due;
	}
	return turn.now + (left > least ? left : least);
}

// sleep_on_clock answers clock_nanosleep.
long sleep_on_clock(int clock, int flags, const struct __kernel_timespec *time, struct __kernel_timespec *left) {
	// Linux wakes a thread about this much too late. Without it, a loop of very short sleeps would hardly move the clock.
	const long slack = 50 * MICROSECOND;
	bool absolute = (flags & TIMER_ABSTIME) != 0;
	if (time == NULL) {
		return -EFAULT;
	}
	long due = deadline_of(clock, absolute, time);
	if (due < 0) {
		return due;
	}
	long wall_due = wall_deadline_of(clock, absolute, time);
	current->wall_due = wall_due;
	if (wait_until(due + slack, true) == -ETIMEDOUT || postponed(due, wall_due) <= turn.now) {
		return 0;
	}
	if (left != NULL && !absolute) {
		*left = to_timespec(due > current_time() ? due - current_time() : 0);
	}
	return -EINTR;
}
