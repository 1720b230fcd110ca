// The floor for the cost of a monitor: `spawn COUNT AGENT` calls the agent's monitor COUNT times, 50 ms apart.
#include <spawn.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

enum { pause_microseconds = 50000 };

int main(int argc, char** argv) {
  if (argc != 3) return EXIT_FAILURE;
  char* call[] = {argv[2], "monitor", NULL};
  char* variables[] = {"OCF_RESOURCE_INSTANCE=bare", NULL};
  const long count = strtol(argv[1], NULL, 10);
  for (long done = 0; done < count; ++done) {
    pid_t agent = 0;
    if (posix_spawn(&agent, call[0], NULL, NULL, call, variables) != 0 || waitpid(agent, NULL, 0) < 0)
      return EXIT_FAILURE;
    usleep(pause_microseconds);
  }
  return EXIT_SUCCESS;
}
