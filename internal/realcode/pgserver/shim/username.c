// This is a library of its own, which is preloaded into initdb. It gives every user a name.
#include <pwd.h>

struct passwd *getpwuid(uid_t uid) {
	static struct passwd entry = {.pw_name = "seedbed", .pw_dir = "/"};
	entry.pw_uid = uid;
	return &entry;
}
