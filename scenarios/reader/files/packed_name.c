#include "scenarios/scenario.h"

#include <stdio.h>
#include <string.h>

void scenario_packed_name(const char *name, char *out, size_t size)
{
	bool outside = name[0] == '/' || strncmp(name, "~/", 2) == 0;
	char parts[4096] = "";
	size_t length = 0;
	for (const char *part = name; *part != '\0';) {
		size_t n = strcspn(part, "/");
		bool up = n == 2 && strncmp(part, "..", 2) == 0, home = part == name && n == 1 && *part == '~';
		if (n > 0 && !(n == 1 && *part == '.') && length < sizeof(parts)) {
			length += (size_t)snprintf(parts + length, sizeof(parts) - length, "%s%.*s", length > 0 ? "/" : "",
				up         ? 2
					: home ? 4
						   : (int)n,
				up         ? "up"
					: home ? "home"
						   : part);
		}
		outside = outside || up;
		part += n + (part[n] == '/');
	}
	snprintf(out, size, "%s%s", outside ? "outside/" : "", parts);
}
