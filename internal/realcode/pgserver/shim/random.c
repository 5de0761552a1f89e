// Random numbers, from SplitMix64.

static uint64_t draw(void) {
	uint64_t z = *(me ? &me->random : &own_random) += 0x9e3779b97f4a7c15;
	z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
	z = (z ^ z >> 27) * 0x94d049bb133111eb;
	return z ^ z >> 31;
}

int RAND_bytes(unsigned char *bytes, int n) {
	while (n-- > 0) *bytes++ = draw();
	return 1;
}

// The extension uuid-ossp calls this function of libuuid.
void uuid_generate_random(unsigned char *uuid) {
	RAND_bytes(uuid, 16);
	uuid[6] = (uuid[6] & 0x0f) | 0x40;
	uuid[8] = (uuid[8] & 0x3f) | 0x80;
}
