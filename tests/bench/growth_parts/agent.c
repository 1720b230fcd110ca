// ocf:bench:compiled, for benchmarks with thousands of resources, where starting a shell would take most of the time.
// Like ocf:bench:marker, it keeps its state in /run and writes each start and stop to the pipe `told`.
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ocf_success = 0, ocf_error = 1, ocf_unimplemented = 3, ocf_not_running = 7 };

static const char metadata[] = "<resource-agent name=\"compiled\"><version>1.1</version>"
                               "<parameters><parameter name=\"told\" required=\"1\"/></parameters>"
                               "<actions><action name=\"start\"/><action name=\"stop\"/><action name=\"monitor\"/>"
                               "<action name=\"meta-data\"/></actions></resource-agent>";

static const char* variable(const char* name) {
  const char* value = getenv(name);
  if (value == NULL) exit(ocf_error);
  return value;
}

static int tell(const char* resource, const char* action) {
  int out = open(variable("OCF_RESKEY_told"), O_WRONLY);
  int written = dprintf(out, "%s %s %s\n", variable("OCF_RESKEY_CRM_meta_on_node"), resource, action);
  return written > 0 ? ocf_success : ocf_error;
}

int main(int argc, char** argv) {
  if (argc != 2) return ocf_unimplemented;
  const char* action = argv[1];
  if (strcmp(action, "meta-data") == 0) return puts(metadata) < 0 ? ocf_error : ocf_success;
  const char* resource = variable("OCF_RESOURCE_INSTANCE");
  char state[256];
  snprintf(state, sizeof state, "/run/compiled-%s", resource);
  if (strcmp(action, "monitor") == 0) return access(state, F_OK) == 0 ? ocf_success : ocf_not_running;
  if (strcmp(action, "start") == 0) return creat(state, 0600) < 0 ? ocf_error : tell(resource, action);
  if (strcmp(action, "stop") != 0) return ocf_unimplemented;
  unlink(state);
  return tell(resource, action);
}
