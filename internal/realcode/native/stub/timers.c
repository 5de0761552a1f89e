// Timers that send signals: those of timer_create, and the one of alarm and setitimer.

#include "link.h"

#include <linux/time.h>

enum { MOST_TIMERS = 256 };

struct timer {
	long due;      // 0 if it is not armed
	long wall_due; // see wall_deadline_of
	long interval;
	sigevent_t event;
	int clock;
	int overruns; // expirations that have sent no signal of their own
	bool exists;
};

static struct timer alarm_timer = {.clock = CLOCK_MONOTONIC, .event = {.sigev_signo = SIGALRM}};
static struct timer timers[MOST_TIMERS];
static int timers_used; // the later ones have never existed

// forget_timers is for a process that fork has just made.
void forget_timers(void) {
	alarm_timer.due = 0;
	alarm_timer.interval = 0;
	memset(timers, 0, timers_used * sizeof *timers);
	timers_used = 0;
}

static void fire(struct timer *timer) {
	long missed = timer->interval > 0 ? (turn.now - timer->due) / timer->interval : 0;
	timer->due = timer->interval > 0 ? timer->due + (missed + 1) * timer->interval : 0;
	if (timer->wall_due != 0) {
		timer->wall_due += (missed + 1) * timer->interval;
	}
	if (timer->event.sigev_notify == SIGEV_NONE) {
		return;
	}

	siginfo_t info = {0};
	info.si_signo = timer->event.sigev_signo;
	info.si_code = SI_KERNEL;
	if (timer != &alarm_timer) {
		info.si_code = SI_TIMER;
		info.si_tid = (int)(timer - timers);
		info.si_overrun = (int)missed;
		info.si_value = timer->event.sigev_value;
	}
	struct thread *target = NULL;
	if (timer->event.sigev_notify == SIGEV_THREAD_ID) {
		target = find_thread(timer->event.sigev_notify_thread_id);
		if (target == NULL) {
			return;
		}
	}
	long result = send_signal(target, &info);
	timer->overruns = result == -EEXIST ? timer->overruns + 1 + (int)missed : (int)missed;
}

// expire_timer returns the earlier of next and the timer's next expiration. Both may be 0, for never.
static long expire_timer(struct timer *timer, long next) {
	timer->due = postponed(timer->due, timer->wall_due);
	if (timer->due != 0 && timer->due <= turn.now) {
		fire(timer);
	}
	return timer->due != 0 && (next == 0 || timer->due < next) ? timer->due : next;
}

// expire_timers sends the signals of those that are due. It returns when the next one is, or 0.
long expire_timers(void) {
	long next = expire_timer(&alarm_timer, 0);
	for (int i = 0; i < timers_used; i++) {
		next = expire_timer(&timers[i], next);
	}
	return next;
}

static struct __kernel_itimerspec setting_of(const struct timer *timer) {
	long left = 0;
	if (timer->due != 0) {
		left = timer->due - read_monotonic_clock();
		left = left > MICROSECOND ? left : MICROSECOND; // 0 would say that it is not armed
	}
	return (struct __kernel_itimerspec){.it_interval = to_timespec(timer->interval), .it_value = to_timespec(left)};
}

static long arm(struct timer *timer, bool absolute, const struct __kernel_itimerspec *setting) {
	long interval = to_nanoseconds(&setting->it_interval);
	long value = to_nanoseconds(&setting->it_value);
	if (interval < 0 || value < 0) {
		return -EINVAL;
	}
	timer->interval = value != 0 ? interval : 0;
	timer->due = value != 0 ? deadline_of(timer->clock, absolute, &setting->it_value) : 0;
	timer->wall_due = wall_deadline_of(timer->clock, absolute, &setting->it_value);
	return 0;
}

static long set_alarm(unsigned seconds) {
	struct __kernel_timespec left = setting_of(&alarm_timer).it_value;
	arm(&alarm_timer, false, &(struct __kernel_itimerspec){.it_value.tv_sec = seconds});
	bool rounds_up = left.tv_nsec >= SECOND / 2 || (left.tv_sec == 0 && left.tv_nsec > 0);
	return (long)left.tv_sec + rounds_up;
}

// exchange_interval_timer answers setitimer and getitimer. Both pointers may be NULL.
static long exchange_interval_timer(const struct itimerval *next, struct itimerval *old) {
	struct __kernel_itimerspec before = setting_of(&alarm_timer);
	if (next != NULL) {
		struct __kernel_itimerspec setting = {
			.it_interval = {next->it_interval.tv_sec, next->it_interval.tv_usec * MICROSECOND},
			.it_value = {next->it_value.tv_sec, next->it_value.tv_usec * MICROSECOND},
		};
		if (arm(&alarm_timer, false, &setting) != 0) {
			return -EINVAL;
		}
	}
	if (old != NULL) {
		old->it_interval = (struct timeval){before.it_interval.tv_sec, before.it_interval.tv_nsec / MICROSECOND};
		old->it_value = (struct timeval){before.it_value.tv_sec, before.it_value.tv_nsec / MICROSECOND};
	}
	return 0;
}

static bool is_valid_event(const sigevent_t *event) {
	if (event->sigev_notify == SIGEV_NONE) {
		return true;
	}
	bool has_target = event->sigev_notify == SIGEV_SIGNAL ||
	                  (event->sigev_notify == SIGEV_THREAD_ID && find_thread(event->sigev_notify_thread_id) != NULL);
	return has_target && event->sigev_signo >= 1 && event->sigev_signo <= LAST_SIGNAL;
}

static long create_timer(const struct call *call) {
	int clock = (int)call->args[0];
	const sigevent_t *event = (const sigevent_t *)call->args[1];
	int *id = (int *)call->args[2];
	if (deadline_of(clock, false, &(struct __kernel_timespec){0}) < 0) {
		return forward(call); // timers on the processor's time are missing, which the kernel notes
	}
	if (event != NULL && !is_valid_event(event)) {
		return -EINVAL;
	}
	if (id == NULL) {
		return -EFAULT;
	}
	int free = 0;
	while (free < MOST_TIMERS && timers[free].exists) {
		free++;
	}
	if (free == MOST_TIMERS) {
		give_up("has more than 256 timers", "", 0);
	}
	sigevent_t by_default = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGALRM, .sigev_value.sival_int = free};
	timers[free] = (struct timer){.exists = true, .clock = clock, .event = event != NULL ? *event : by_default};
	timers_used = free < timers_used ? timers_used : free + 1;
	*id = free;
	return 0;
}

// use_timer answers the calls that begin with the ID of a timer.
static long use_timer(const struct call *call) {
	unsigned id = (unsigned)call->args[0];
	if (id >= MOST_TIMERS || !timers[id].exists) {
		return -EINVAL;
	}
	struct timer *timer = &timers[id];
	if (call->number == __NR_timer_getoverrun) {
		return timer->overruns;
	}
	if (call->number == __NR_timer_delete) {
		*timer = (struct timer){0};
		return 0;
	}

	struct __kernel_itimerspec before = setting_of(timer);
	struct __kernel_itimerspec *old = (struct __kernel_itimerspec *)call->args[1];
	if (call->number == __NR_timer_settime) {
		const struct __kernel_itimerspec *setting = (const struct __kernel_itimerspec *)call->args[2];
		if (setting == NULL || arm(timer, (call->args[1] & TIMER_ABSTIME) != 0, setting) != 0) {
			return -EINVAL;
		}
		old = (struct __kernel_itimerspec *)call->args[3];
	}
	if (old != NULL) {
		*old = before;
	}
	return 0;
}

long answer_about_timer(const struct call *call) {
	const word *args = call->args;
	switch (call->number) {
	case __NR_alarm:
		return set_alarm((unsigned)args[0]);
	case __NR_setitimer:
		if ((int)args[0] != ITIMER_REAL) {
			return forward(call); // as in create_timer
		}
		return exchange_interval_timer((const struct itimerval *)args[1], (struct itimerval *)args[2]);
	case __NR_getitimer:
		if ((int)args[0] != ITIMER_REAL) {
			return forward(call);
		}
		return exchange_interval_timer(NULL, (struct itimerval *)args[1]);
	case __NR_timer_create:
		return create_timer(call);
	default:
		return use_timer(call);
	}
}
